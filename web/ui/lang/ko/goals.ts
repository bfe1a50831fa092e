import type { words } from "../goals.ts";
import { josa } from "./josa.ts";

const signs: Record<string, string> = { "<": " 이하", ">": " 이상", "!": " 아닌 값" };

export const goals: typeof words = {
  title: "목표",
  reached: "달성:",
  open: "아직:",

  absent: (kind, name) => {
    const kinds: Record<string, string> = {
      group: "그룹",
      topic: "토픽",
      consumer: "컨슈머",
      producer: "프로듀서",
    };
    return josa(`${kinds[kind] ?? kind} ${name}[이/가] 아직 없습니다.`);
  },
  notRead: "아직 읽지 않았습니다.",
  readSoFar: (n) => `지금까지 ${n}번 읽었습니다.`,
  doneOften: (n) => `${n}번 처리했습니다.`,
  recordsOf: (n, all) => `지금까지 레코드 ${all}개 중 ${n}개.`,
  noCopy: "아직 복제본이 없습니다.",
  membersOf: (n, all) => `지금까지 멤버 ${all}명 중 ${n}명.`,
  stillMembers: (n) => `그룹은 아직 멤버를 ${n}명으로 셉니다.`,
  partitionsOf: (n, all) => `지금까지 파티션 ${all}개 중 ${n}개.`,
  idle: (n) => `멤버 ${n}명에게 파티션이 없습니다.`,
  nothingCommitted: "아직 커밋한 것이 없습니다.",
  committed: (n, goal) => josa(`커밋된 오프셋은 ${n}이고, 아직 ${goal}[이/가] 아닙니다.`),
  waits: (time: string) => `지금 ${time}.`,
  behind: (n) => `레코드 ${n}개가 밀려 있습니다.`,
  lost: (n, more) => `${n}개가 ${more ? "더 " : ""}유실되었습니다.`,
  repeated: (n, more) => `${n}개가 ${more ? "더 " : ""}두 번 나왔습니다.`,
  overtook: (n) => `${n}개가 더 앞의 것을 앞질렀습니다.`,
  down: "멈춰 있습니다.",
  sharing: "그룹이 리밸런스 중입니다.",
  uses: (name) => josa(`아직 ${name}[을/를] 씁니다.`),
  nobodyLeads: "리더가 없습니다.",
  leads: (name) => josa(`지금은 ${name}[이/가] 리더입니다.`),
  noRecord: "그런 레코드가 아직 없습니다.",
  stillThere: "그런 레코드가 아직 있습니다.",
  newestIn: (partition) => `가장 최근 레코드는 파티션 ${partition}에 있습니다.`,
  other: (name, is, sign, goal) => `${name}: 지금 ${is}, 목표 ${goal}${signs[sign] ?? ""}.`,
};
