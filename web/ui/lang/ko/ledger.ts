import type { words } from "../ledger.ts";

export const ledger: typeof words = {
  title: "모든 레코드의 행방",
  allWell: "유실된 것도, 두 번 처리된 것도, 순서가 어긋난 것도 없습니다.",
  cannotTell: "모든 레코드가 정확히 한 번 처리되었는지는 알 수 없습니다.",
  knownOnly: "위 숫자는 확인된 것만 센 것입니다.",
  older: "가장 최근의 경우만 나열합니다. 위 숫자는 모든 경우를 센 것입니다.",
  sent: "보냄",
  acked: "확인 응답 받음",
  failed: "포기함",
  lost: "유실",
  skipped: "건너뜀",
  twice: "중복",
  disordered: "순서 어긋남",
  recordsLost: (records) => `${records} 유실`,
  recordsSkipped: (records) => `${records} 건너뜀`,
  outOfOrder: (n) => `${n}개 순서 어긋남`,
  verdicts: { lost: "유실", skipped: "건너뜀", duplicated: "중복", disordered: "순서 어긋남" },
  aRecord: "레코드 1개",
  told: (records, partition, offset, verdict, who) =>
    `${partition}의 오프셋 ${offset}부터 ${records}: ${verdict}${who ? ` (${who})` : ""}.`,
  permittedBy: "원인이 된 설정",
  why: "왜?",
};
