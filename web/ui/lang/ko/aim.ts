import type { words } from "../aim.ts";
import { known } from "../lang.ts";
import { josa } from "./josa.ts";

export const aim: typeof words = {
  start: (partition, offset) => `${partition}, 로그 시작 오프셋 ${offset}`,
  lso: (partition, offset) => `${partition}, 마지막 안정 오프셋 ${offset}`,
  hw: (partition, offset) => `${partition}, 하이 워터마크 ${offset}`,
  leo: (partition, offset) => `${partition}, 로그 끝 오프셋 ${offset}`,
  underway: (partition) => `${partition}의 이동 중인 레코드`,
  produced: (records, producer, broker) => josa(`${producer}에서 브로커 ${broker}[으로/로] ${records}`),
  fetched: (records, broker, member) => josa(`브로커 ${broker}에서 ${member}[으로/로] ${records}`),
  replicated: (records, leader, follower) =>
    josa(`파티션 리더 ${leader}에서 팔로워 ${follower}[으로/로] ${records}`),
  far: (done, all) => `이동 ${all}ms 중 ${done}ms 지남`,

  forMore: "클릭하거나 Enter를 누르면 자세한 설명이 나옵니다",
  at: (partition, offset) => `${partition}, 오프셋 ${offset}`,
  nextHere: "로그 끝 오프셋: 다음 레코드가 놓일 자리입니다.",
  recordGone: "이 오프셋에는 이제 레코드가 없습니다.",
  keyEnds: (letter) => `키의 끝 글자 ${letter}`,
  tombstone: "툼스톤: 값이 null입니다",
  notReadable: (hw) => `아직 읽을 수 없음: 하이 워터마크가 ${hw}입니다`,
  beingProcessed: "지금 처리 중",
  ofGroup: (group, standing) => `${group}: ${standing}`,
  isCommitted: "커밋됨",
  isRead: "읽었지만 커밋 전",
  isUnread: "읽을 차례",
  isRepeated: (times) => `${times}번 처리됨`,
  isMissed: "커밋됐지만 처리된 적 없음",
  isHandedOver: (topic: string) => (topic ? `${topic}에 기록됨` : "다른 토픽에 기록됨"),
  isGivenUp: "데드 레터 없이 포기함",
  isOvertaken: "같은 키의 나중 레코드보다 늦게 처리됨",
  groupIn: (group, partition) => `${partition}의 ${group}`,
  nothingCommitted: "아직 커밋한 것이 없습니다",
  committedAt: (offset) => `⚑ 커밋된 오프셋 ${offset}: 다시 시작하면 여기서부터 읽습니다`,
  positionAt: (offset) => `◆ 포지션 ${offset}: 다음에 poll할 레코드`,
  lagOf: (lag, end) => `랙 ${known(lag)}: ${end} 앞까지 읽을 수 있습니다(하이 워터마크)`,
  lagFrom: (lag, end, committed) =>
    `랙 ${known(lag)}: ${end} 앞까지 읽을 수 있고(하이 워터마크), ${committed} 앞까지 커밋했습니다`,
  ownedBy: (member) => josa(`${member}[이/가] 맡고 있습니다`),
  notOwned: "지금 그룹에서 맡은 멤버가 없습니다",
  bounds: (start, hw, end) => `로그 시작 ${known(start)}, 하이 워터마크 ${known(hw)}, 로그 끝 ${known(end)}`,
  noLeader: "파티션 리더 없음: 지금은 쓰지도 읽지도 못합니다",
  leader: (broker, epoch) => `파티션 리더 ${broker}, 리더 에포크 ${epoch}`,
  follower: (broker, end, standing) => `팔로워 ${broker}: 로그 끝 ${known(end)}, ${standing}`,
};
