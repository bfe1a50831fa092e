import type { words } from "../console.ts";
import { count } from "../lang.ts";
import { answer } from "./answers.ts";
import { hint } from "./hints.ts";
import { reasons } from "./reasons.ts";

export const console: typeof words = {
  title: "콘솔",
  empty: "버튼 하나가 스크립트 한 줄입니다. 보낸 줄이 여기에 나옵니다.",
  emptyWatching: "보기만 하는 Kafka 명령을 쓸 수 있습니다.",
  error: "오류:",
  line: "스크립트 한 줄",
  options: "자동 완성 후보",
  keys: "Tab은 완성, ↑ ↓는 이전 줄, Ctrl+R은 검색입니다.",
  same: "Kafka에서는:",
  long: (lines) => `답이 길어서(${count(lines)}줄) 앞부분만 보여 줍니다.`,
  save: "전체를 파일로 저장",
  say: (text) => reasons[text] ?? hint(text) ?? text,
  answer,
};
