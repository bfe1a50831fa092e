import type { words } from "../settings.ts";
import { josa } from "./josa.ts";

export const settings: typeof words = {
  whose: "설정 대상",
  kinds: { producer: "프로듀서", consumer: "컨슈머", topic: "토픽", broker: "브로커" },
  of: "대상",
  all: "모든 브로커",
  search: "검색",
  changedOnly: (n) => `바뀐 것만 (${n})`,
  nobody: "아직 없습니다.",
  none: "그런 이름의 설정이 없습니다.",
  newProcess: "클라이언트는 시작할 때 설정을 읽습니다. 여기서 바꾸면 멈추고 새 프로세스를 시작합니다.",
  application: "애플리케이션 (Kafka 설정 아님)",
  empty: "(비어 있음)",
  changed: "바뀜",
  standard: (value) => `기본값 ${value}`,
  locked: "실행 중에는 읽기 전용",
  reset: "되돌리기",
  compare: (value) => `${value} 값과 비교`,
  resetOf: (name) => josa(`${name}[을/를] 기본값으로 되돌리기`),

  about: {
    acks: "복제본 몇 개가 받아야 전송에 성공한 것으로 볼지 정합니다. 0, 1 또는 동기화된 전부(all)입니다.",
    "enable.idempotence": "배치마다 번호를 붙여, 재시도해도 두 번 기록되지 않게 합니다.",
    "partitioner.class":
      "파티션을 고르는 방법입니다. 기본은 키의 해시이고, 키가 없으면 한 번에 한 파티션씩 씁니다.",
    "linger.ms": "배치를 보내기 전에 레코드를 더 기다리는 시간입니다.",
    "batch.size": "배치 하나의 최대 크기(바이트)입니다.",
    retries: "실패한 전송을 몇 번까지 다시 시도할지 정합니다.",
    "delivery.timeout.ms": "이 시간 안에 확인 응답을 받지 못한 레코드는 포기합니다.",
    "request.timeout.ms": "응답을 기다리는 시간입니다. 지나면 요청을 다시 보냅니다.",
    "transactional.id":
      "트랜잭션을 쓰는 프로듀서의 이름입니다. 같은 이름의 새 프로듀서는 이전 것이 열어 둔 트랜잭션을 끝냅니다.",
    "transaction.timeout.ms": "이 시간이 지나도 끝나지 않은 트랜잭션은 브로커가 중단합니다.",
    "max.block.ms": "전송이 메타데이터나 빈 공간을 기다릴 수 있는 시간입니다.",
    "session.timeout.ms": "이 시간 동안 하트비트가 없으면 멤버를 그룹에서 제외합니다.",
    "heartbeat.interval.ms": "멤버가 살아 있다고 알리는 주기입니다.",
    "max.poll.interval.ms": "이 시간 안에 다음 레코드를 가져가지 않는 컨슈머는 그룹을 떠납니다.",
    "max.poll.records": "컨슈머가 한 번에 가져가는 레코드 수입니다.",
    "auto.offset.reset":
      "그룹이 커밋한 것이 없거나 그 오프셋이 이미 삭제되었을 때 어디서부터 읽을지 정합니다. 가장 오래된 레코드 또는 끝입니다.",
    "enable.auto.commit": "컨슈머가 이따금 알아서 커밋합니다.",
    "auto.commit.interval.ms": "컨슈머가 자동으로 커밋하는 주기입니다.",
    "isolation.level": "read_committed이면 열려 있거나 중단된 트랜잭션이 쓴 것을 건너뜁니다.",
    "partition.assignment.strategy":
      "파티션을 나누는 방법입니다. 모든 멤버가 공통으로 지원하는 방법이 하나는 있어야 합니다.",
    "group.protocol":
      "classic이면 멤버 하나가 파티션을 나누고 모두 기다립니다. consumer이면 브로커가 나눕니다.",
    "group.instance.id": "멤버의 고정된 이름입니다. 잠깐 자리를 비워도 파티션을 그대로 지킵니다.",
    "metadata.max.age.ms": "클라이언트가 토픽과 브로커 정보(메타데이터)를 새로 받는 주기입니다.",
    commit:
      "프로그램이 언제 커밋하는지 정합니다. 레코드를 처리하기 전, 처리한 뒤, 또는 그 사이에 알아서입니다.",
    process: "프로그램이 레코드 하나를 처리하는 시간입니다.",
    "fail.key": "이 키의 레코드는 프로그램이 처리하지 못합니다.",
    "fail.every": "프로그램이 레코드를 몇 번째마다 처리하지 못하는지 정합니다. 10이면 열 번째마다입니다.",
    "fail.times": "레코드가 이 횟수만큼 실패한 다음에는 처리됩니다. 0이면 언제나 실패합니다.",
    "on.error":
      "레코드를 처리하지 못했을 때 프로그램이 하는 일입니다. retry면 잠시 쉬었다가 그 레코드로 돌아가고, skip이면 건너뛰고, crash면 끝납니다.",
    "on.error.backoff.ms": "처리하지 못한 레코드를 다시 시도하기 전에 쉬는 시간입니다.",
    "on.error.copy": "데드 레터에 레코드 전체를 쓸지, 원래 위치만 쓸지 정합니다.",
    "on.error.topic": "처리하지 못한 레코드를 이 토픽에 쓰고 다음으로 넘어갑니다.",
    sink: "idempotent이면 프로그램이 이미 한 일을 알고 두 번 하지 않습니다.",
    threads: "프로그램이 동시에 처리하는 레코드 수입니다.",
    "threads.order":
      "스레드가 무엇을 나누는지 정합니다. 아무 레코드나, 또는 스레드마다 자기 파티션이나 키입니다.",
    "retention.ms": "이 시간보다 오래된 레코드는 지웁니다.",
    "retention.bytes": "파티션이 이 크기를 넘으면 가장 오래된 레코드부터 지웁니다.",
    "cleanup.policy": "delete이면 오래되거나 큰 것을 지우고, compact이면 키마다 가장 최근 레코드를 남깁니다.",
    "min.insync.replicas": "acks=all일 때 동기화된 복제본이 이 수 이상이어야 쓸 수 있습니다.",
    "unclean.leader.election.enable":
      "다른 후보가 없으면 레코드가 모자란 복제본도 리더가 될 수 있습니다. 모자란 만큼 유실됩니다.",
  },
};
