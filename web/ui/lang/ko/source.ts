import type { SourceWords } from "../source.ts";

export const source: SourceWords = {
  noConnection: "지금은 방에 연결되어 있지 않습니다. 연결이 돌아오면 다시 해 보세요.",
  lostBefore: "방이 답하기 전에 연결이 끊겼습니다. 실행되었는지 확인하세요.",
  lost: "방과의 연결이 끊겼습니다.",
  notUnderstood: "방이 이 페이지를 이해하지 못했습니다. 새로 고치세요.",
  refused: "방이 이 페이지를 거부했습니다. 새로 고치세요.",
  tooLarge: "방에 보내기에는 너무 큽니다. 패킷 하나는 1MiB까지입니다.",
  noSocket: "이 브라우저는 방에 연결할 수 없습니다({0}).",
  noTabs:
    "이 브라우저에는 SharedWorker가 없어 탭끼리 방을 함께 쓸 수 없습니다. 플레이그라운드나 다른 브라우저, 또는 partita serve를 쓰세요.",
  noAddress: "페이지에 {0} 주소가 없습니다. 새로 고치세요.",
  noWasm: "이 브라우저에는 WebAssembly가 없거나 꺼져 있습니다. 엔진에 필요하니 최신 브라우저를 쓰세요.",
  noStart: "엔진을 시작하지 못했습니다: {0}. 페이지를 새로 고치세요.",
  noScript: "스크립트를 불러오지 못했습니다",
  otherVersion: "페이지와 엔진의 버전이 다릅니다. 페이지를 새로 고치세요.",
  cutShort: "엔진이 보낸 그림이 중간에 잘렸습니다. 페이지를 새로 고치세요.",
  noLoad: "엔진을 불러오지 못했습니다: {0}. 페이지를 새로 고치세요.",
  answered: "서버의 응답 코드 {0}",
  startAgain: "{0}. 다시 시작하려면 페이지를 새로 고치세요.",
  ended: "엔진이 코드 {0}번으로 끝났습니다. 대개 메모리가 모자랄 때 그렇습니다. 페이지를 새로 고치세요.",
  stopped: "엔진이 멈췄습니다.",
  stoppedWhy: "엔진이 멈췄습니다({0}).",
  notRunning: "엔진이 실행되고 있지 않습니다.",
};
