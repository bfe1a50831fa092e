import type { Glossary } from "../glossary.ts";

export const korean: Glossary = {
  record: [
    "레코드(record)",
    "키, 값, 헤더, 타임스탬프로 이루어진, 프로듀서가 쓰고 컨슈머가 읽는 단위로, 메시지나 이벤트라고도 합니다.",
  ],
  key: ["키(key)", "레코드가 갈 파티션을 정하는 부분으로, 키가 같은 레코드는 한 파티션에 순서대로 모입니다."],
  batch: [
    "레코드 배치(record batch)",
    "프로듀서가 함께 보내고 로그에서도 함께 남는 레코드 묶음으로, 헤더와 체크섬이 하나씩 있습니다.",
  ],
  topic: ["토픽(topic)", "이름이 붙은 레코드의 흐름으로, 파티션으로 나뉩니다."],
  partition: ["파티션(partition)", "토픽을 이루는 순서 있는 로그로, 순서와 병렬 읽기와 복제의 단위입니다."],
  offset: ["오프셋(offset)", "파티션 안에서 레코드에 순서대로 붙는, 다시 사용하지 않는 번호입니다."],
  segment: [
    "세그먼트(segment)",
    "파티션 로그의 한 조각으로, 가득 차거나 오래되면 닫히고 통째로 삭제되거나 컴팩션됩니다.",
  ],
  logStart: [
    "로그 시작 오프셋(log start offset)",
    "파티션에 남아 있는 첫 오프셋이며, 그 앞은 삭제되었습니다.",
  ],
  logEnd: [
    "로그 끝 오프셋(log end offset)",
    "다음 레코드가 받을 오프셋으로, 가장 최근 레코드의 오프셋보다 하나 큽니다.",
  ],
  highWatermark: [
    "하이 워터마크(high watermark)",
    "ISR의 모든 복제본이 가진 곳까지를 가리키는 오프셋으로, 컨슈머는 그 아래만 읽을 수 있습니다.",
  ],
  lastStable: [
    "마지막 안정 오프셋(last stable offset)",
    "그 앞의 트랜잭션이 모두 끝난 오프셋으로, read_committed 컨슈머는 여기까지 읽습니다.",
  ],
  leaderEpoch: [
    "리더 에포크(leader epoch)",
    "파티션 리더가 바뀔 때마다 커지는 번호로, 복제본은 이것으로 로그가 갈라진 곳을 찾습니다.",
  ],
  broker: ["브로커(broker)", "파티션을 보관하고 클라이언트에 응답하는, 클러스터의 서버입니다."],
  controller: [
    "컨트롤러(controller)",
    "클러스터의 메타데이터를 관리하고 파티션마다 리더를 정하는 브로커입니다.",
  ],
  replica: ["복제본(replica)", "한 파티션의 로그를 브로커마다 한 벌씩 둔 것으로, 레플리카라고도 합니다."],
  partitionLeader: [
    "파티션 리더(partition leader)",
    "프로듀서가 쓰는 복제본이며, 팔로워와 대부분의 컨슈머도 여기서 읽습니다.",
  ],
  follower: ["팔로워(follower)", "컨슈머처럼 fetch해서 파티션 리더의 로그를 따라 복사하는 복제본입니다."],
  isr: ["ISR", "파티션 리더를 제때 따라가는 복제본의 집합으로, 다음 리더는 여기서 뽑힙니다."],
  acks: [
    "acks",
    "브로커가 응답하기 전에 배치를 받아 두어야 하는 복제본의 범위로, 없음, 파티션 리더, ISR 전체 중 하나입니다.",
  ],
  producerId: ["프로듀서 ID(producer id)", "브로커가 멱등 프로듀서를 알아보는 번호입니다."],
  producerEpoch: [
    "프로듀서 에포크(producer epoch)",
    "트랜잭션 프로듀서가 다시 시작할 때마다 커지는 번호로, 예전 프로듀서를 막아 냅니다.",
  ],
  sequence: [
    "시퀀스(sequence)",
    "프로듀서가 한 파티션에 보내는 레코드의 번호로, 브로커는 이것으로 두 번 온 배치를 알아봅니다.",
  ],
  group: [
    "컨슈머 그룹(consumer group)",
    "토픽의 파티션을 나누어 읽는 컨슈머들로, 한 파티션은 한 번에 한 컨슈머만 읽습니다.",
  ],
  member: ["멤버(member)", "그룹이 아는 컨슈머 하나입니다."],
  staticMember: [
    "정적 멤버(static member)",
    "group.instance.id가 있는 멤버로, 세션 타임아웃 안에 다시 시작하면 파티션을 그대로 맡습니다.",
  ],
  coordinator: [
    "그룹 코디네이터(group coordinator)",
    "그룹의 멤버와 할당과 커밋된 오프셋을 관리하는 브로커입니다.",
  ],
  groupLeader: ["그룹 리더(group leader)", "클래식 프로토콜에서 모든 멤버의 할당을 계산하는 멤버입니다."],
  generation: [
    "세대(generation)",
    "클래식 그룹의 할당에 붙는 번호로, 리밸런스마다 하나씩 커지며 지난 세대의 커밋은 거부됩니다.",
  ],
  memberEpoch: ["멤버 에포크(member epoch)", "KIP-848 프로토콜에서 멤버가 따르고 있는 할당의 번호입니다."],
  assignor: [
    "할당자(assignor)",
    "그룹의 멤버들이 파티션을 나누는 규칙으로, range, roundrobin, sticky, cooperative-sticky가 있으며 어사이너, 파티션 할당 전략이라고도 합니다.",
  ],
  range: ["range", "토픽마다 따로, 이웃한 파티션을 묶어 멤버에게 주는 할당자입니다."],
  roundrobin: ["roundrobin", "모든 토픽의 파티션을 카드 돌리듯 하나씩 나누어 주는 할당자입니다."],
  sticky: ["sticky", "파티션을 고르게 나누면서 멤버가 가진 것을 되도록 지켜 주는 할당자입니다."],
  cooperativeSticky: ["cooperative-sticky", "sticky처럼 나누면서 옮기는 파티션만 멈추는 할당자입니다."],
  assignment: ["할당(assignment)", "그룹의 어느 멤버가 어느 파티션을 읽는지 정한 것입니다."],
  rebalance: [
    "리밸런스(rebalance)",
    "멤버가 들어오거나 나가거나 토픽이 바뀌어 그룹이 파티션을 다시 나누는 일로, 리밸런싱이라고도 합니다.",
  ],
  revoke: ["회수(revoke)", "멤버에게서 파티션을 거두는 일로, 멤버는 그 전에 처리한 것을 커밋할 수 있습니다."],
  committed: [
    "커밋된 오프셋(committed offset)",
    "그룹이 저장해 둔 다음에 읽을 오프셋으로, 다시 시작하면 여기서부터 읽습니다.",
  ],
  position: ["포지션(position)", "컨슈머가 다음에 poll할 레코드의 오프셋입니다."],
  lag: [
    "랙(lag)",
    "그룹이 커밋한 곳과 읽을 수 있는 가장 최근 레코드 사이에 있는 레코드 수로, 하이 워터마크에서 커밋된 오프셋을 뺀 값입니다.",
  ],
  atMostOnce: [
    "최대 한 번(at most once)",
    "먼저 커밋하고 나서 처리하는 방식으로, 죽으면 레코드를 잃을 수 있지만 두 번 처리하지는 않습니다.",
  ],
  atLeastOnce: [
    "최소 한 번(at least once)",
    "먼저 처리하고 나서 커밋하는 방식으로, 죽으면 레코드를 다시 처리할 수 있지만 잃지는 않습니다.",
  ],
  exactlyOnce: [
    "정확히 한 번(exactly once)",
    "Kafka에서 읽어 Kafka에 쓰는 레코드에 트랜잭션이 보장하는 것으로, 이미 보낸 메일에는 해당하지 않습니다.",
  ],
  kafkaTopics: ["kafka-topics", "토픽을 만들고, 보여 주고, 바꾸고, 지우는 명령줄 도구입니다."],
  kafkaConfigs: ["kafka-configs", "토픽과 브로커의 설정을 보여 주고 바꾸는 명령줄 도구입니다."],
  kafkaConsumerGroups: [
    "kafka-consumer-groups",
    "누가 무엇을 어디까지 읽었는지 보여 주고 커밋된 오프셋을 옮기는 명령줄 도구입니다.",
  ],
  kafkaConsoleProducer: ["kafka-console-producer", "입력한 줄을 하나씩 레코드로 보내는 명령줄 도구입니다."],
  kafkaConsoleConsumer: ["kafka-console-consumer", "토픽의 레코드를 출력하는 명령줄 도구입니다."],
  heartbeat: ["하트비트(heartbeat)", "멤버가 그룹 코디네이터에 보내는 살아 있다는 신호입니다."],
  sessionTimeout: [
    "세션 타임아웃(session timeout)",
    "하트비트가 끊긴 멤버를 그룹 코디네이터가 제외하기까지 기다리는 시간입니다.",
  ],
  isolation: [
    "격리 수준(isolation level)",
    "열려 있거나 중단된 트랜잭션의 레코드까지 읽을지, 커밋된 것만 읽을지 정합니다.",
  ],
  retention: ["보존(retention)", "오래되었거나 크기를 넘은 로그의 가장 오래된 세그먼트를 지우는 일입니다."],
  compaction: ["컴팩션(compaction)", "키마다 가장 최근 레코드만 남도록 로그를 정리하는 일입니다."],
  tombstone: [
    "툼스톤(tombstone)",
    "값이 null인 레코드로, 컴팩션이 그 키를 지우고 얼마 뒤 툼스톤도 지웁니다.",
  ],
  poisonPill: [
    "포이즌 필(poison pill)",
    "컨슈머가 영영 처리할 수 없는 레코드로, 같은 파티션에서 그 뒤에 있는 것이 모두 기다립니다.",
  ],
  deadLetter: [
    "데드 레터 토픽(dead letter topic)",
    "컨슈머가 처리하지 못한 레코드를 모아 두는 토픽으로, 그 뒤의 레코드가 기다리지 않게 합니다.",
  ],
};
