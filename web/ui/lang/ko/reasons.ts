/** Korean translations of the answers to `why` questions, keyed by the English template (engine/explain/why). */
export const reasons: Record<string, string> = {
  // Names of the objects that a question can be about.
  "{0}, offset {1}": "{0}, 오프셋 {1}",
  "{0}, high watermark {1}": "{0}, 하이 워터마크 {1}",
  "{0}, log end offset {1}": "{0}, 로그 끝 오프셋 {1}",
  "{0}, last stable offset {1}": "{0}, 마지막 안정 오프셋 {1}",
  "{0}, log start offset {1}": "{0}, 로그 시작 오프셋 {1}",
  "high watermark {0}": "하이 워터마크 {0}",
  "log end offset {0}": "로그 끝 오프셋 {0}",
  "last stable offset {0}": "마지막 안정 오프셋 {0}",
  "log start offset {0}": "로그 시작 오프셋 {0}",
  "{0} in {1}": "{1}에서 {0}",
  "topic {0}": "토픽 {0}",
  "group {0}": "컨슈머 그룹 {0}",
  "member {0}": "멤버 {0}",
  "producer {0}": "프로듀서 {0}",
  "broker {0}": "브로커 {0}",
  "the record at offset {0}": "오프셋 {0}의 레코드",

  // Lines of an answer, as the console prints them.
  "setting {0}={1} (default {2}, {3})": "설정 {0}={1} (기본값 {2}, {3})",
  "at {0} ms {1}": "{0}ms에 {1}",
  "at {0} ms › {1}": "{0}ms에 › {1}",

  // Labels of the facts in an answer.
  key: "키",
  value: "값",
  header: "헤더",
  timestamp: "타임스탬프",
  batch: "배치",
  producer: "프로듀서",
  "producer id, epoch": "프로듀서 ID, 에포크",
  "producer id, epoch, sequence": "프로듀서 ID, 에포크, 시퀀스",
  "leader epoch": "리더 에포크",
  partitions: "파티션",
  replicas: "복제본",
  sent: "보냄",
  "given up": "포기함",
  transaction: "트랜잭션",
  state: "상태",
  protocol: "프로토콜",

  // Answers about a record.
  "Where does it come from?": "어디서 왔나요?",
  "What else does it carry?": "그 밖에 무엇이 들어 있나요?",
  "Why is it in partition {0}?": "왜 파티션 {0}에 있나요?",
  "Because of its key: a producer sends records with the same key to the same partition.":
    "키 때문입니다. 프로듀서는 키가 같은 레코드를 같은 파티션으로 보냅니다.",
  "{0} % {1} partitions = {2}": "{0} % 파티션 {1}개 = {2}",
  "partitioner.class=roundrobin: each record goes to the next partition, whatever its key.":
    "partitioner.class=roundrobin: 키와 상관없이 레코드마다 다음 파티션으로 갑니다.",
  "It has no key: the producer stays with one partition until batch.size bytes went there, and then chooses another (KIP-794). Whoever names a partition is obeyed.":
    "키가 없습니다. 프로듀서는 batch.size 바이트를 보낼 때까지 한 파티션에 머문 뒤 다른 파티션을 고릅니다(KIP-794). 파티션을 직접 지정하면 그대로 따릅니다.",
  "This client does not hash as Java's does: the same key may go to another partition there.":
    "이 클라이언트의 해시는 Java 클라이언트와 다릅니다. 같은 키라도 거기서는 다른 파티션으로 갈 수 있습니다.",
  "So it would go to partition {0} now. It was written when the topic had fewer partitions, or its producer named the partition or hashes in another way.":
    "그래서 지금이라면 파티션 {0}[으로/로] 갑니다. 이 레코드는 파티션이 더 적을 때 기록되었거나, 프로듀서가 파티션을 지정했거나 다른 방식으로 해시합니다.",
  "Can it be read?": "읽을 수 있나요?",
  "Yes: offset {0} is below the high watermark {1}, so every replica in the ISR has it.":
    "예. 오프셋 {0}[은/는] 하이 워터마크 {1}보다 앞이므로 ISR의 모든 복제본이 가지고 있습니다.",
  "Not yet: offset {0} is not below the high watermark {1}. These replicas in the ISR do not have it, or have not said so:":
    "아직 아닙니다. 오프셋 {0}[은/는] 하이 워터마크 {1}보다 앞이 아닙니다. ISR의 다음 복제본이 아직 가지고 있지 않거나 알리지 않았습니다.",
  "With isolation.level=read_uncommitted. With read_committed not yet: the last stable offset is {0}, where the oldest open transaction begins.":
    "isolation.level=read_uncommitted이면 읽을 수 있습니다. read_committed이면 아직 아닙니다. 마지막 안정 오프셋이 {0}이고, 가장 오래된 열린 트랜잭션이 거기서 시작합니다.",
  "With isolation.level=read_uncommitted only: its transaction was aborted, and read_committed consumers skip it.":
    "isolation.level=read_uncommitted일 때만 읽을 수 있습니다. 트랜잭션이 중단되어 read_committed 컨슈머는 건너뜁니다.",
  "What did {0} do with it?": "{0}[은/는] 이 레코드로 무엇을 했나요?",
  "{0} processed it {1} times.": "{0}[이/가] {1}번 처리했습니다.",
  "{0} processed it once.": "{0}[이/가] 한 번 처리했습니다.",
  "{0} has polled it, and not processed it yet.": "{0}[이/가] 가져갔지만 아직 처리하지 않았습니다.",
  "{0} has tried it {1} times and cannot process it. Its consumer goes back to it each time, and everything behind it in the partition waits.":
    "{0}[이/가] {1}번 시도했지만 처리하지 못했습니다. 컨슈머가 그때마다 이 레코드로 돌아가므로, 파티션에서 그 뒤에 있는 레코드는 모두 기다립니다.",
  "{0} cannot process it: nothing catches the error, and the process ends. Whoever gets the partition next fails here, too.":
    "{0}[이/가] 처리하지 못합니다. 예외를 아무도 잡지 않아서 프로세스가 끝납니다. 다음에 이 파티션을 맡는 컨슈머도 여기서 실패합니다.",
  "{0} could not process it, wrote it to another topic, and went on.":
    "{0}[이/가] 처리하지 못해 다른 토픽에 쓰고 넘어갔습니다.",
  "{0} has tried it {1} times and cannot process it. Each time it is released, and somebody in the group gets it again, as often as share.delivery.count.limit allows.":
    "{0}[이/가] {1}번 시도했지만 처리하지 못합니다. 그때마다 반납되고, share.delivery.count.limit이 허용하는 만큼 그룹의 누군가가 다시 받습니다.",
  "{0} could not process it, and rejected it: nobody gets it any more.":
    "{0}[이/가] 처리하지 못하고 거부했습니다. 이제 아무도 받지 않습니다.",
  "{0} has given up on it. Its dead letter is in {1}, at offset {2}.":
    "{0}[이/가] 포기했습니다. 데드 레터는 {1}의 오프셋 {2}에 있습니다.",
  "{0} has given up on it, and topic {1} did not take its dead letter. Kafka tells only the log of a broker.":
    "{0}[이/가] 포기했고, 토픽 {1}[이/가] 데드 레터를 받지 않았습니다. Kafka는 브로커의 로그에만 알립니다.",
  "{0} has given up on it without a dead letter: topic {1} did not take the letter. Kafka reports this only in a broker's log.":
    "{0}[이/가] 포기했고, 데드 레터는 없습니다. 토픽 {1}[이/가] 받지 않았습니다. Kafka는 브로커의 로그에만 알립니다.",
  "Whose dead letter is it?": "무엇의 데드 레터인가요?",
  "{0} has given up on offset {1} of {2}.": "{0}[이/가] {2}의 오프셋 {1}[을/를] 포기했습니다.",
  "The broker that leads {0} has written it, to the partition with the same number, if that partition exists.":
    "{0}의 리더 브로커가 썼습니다. 파티션이 그만큼 있으면 같은 번호의 파티션에 씁니다.",
  "{0} could not process it, and went on with the next one.":
    "{0}[이/가] 처리하지 못하고 다음 레코드로 넘어갔습니다.",
  "Why does it not get past offset {0} of {1}?": "왜 {1}의 오프셋 {0}에서 더 나아가지 못하나요?",
  "record {0} of {1}": "{1}의 레코드 {0}",
  "{0} processed it {1} or more times. A consumer got it and has not reported what it did with it.":
    "{0}[이/가] 이 레코드를 {1}번 이상 처리했습니다. 이 레코드를 받고도 어떻게 했는지 보고하지 않은 컨슈머가 있습니다.",
  "It is not known whether {0} processed it. A consumer got it and has not reported what it did with it.":
    "{0}[이/가] 이 레코드를 처리했는지는 알 수 없습니다. 이 레코드를 받고도 어떻게 했는지 보고하지 않은 컨슈머가 있습니다.",
  "{0} has skipped it: the group went on at a later offset.":
    "{0}[이/가] 이 레코드를 건너뛰고 더 뒤의 오프셋부터 읽었습니다.",
  "{0} has committed past it, and no consumer of ours has processed it.":
    "{0}[이/가] 그 뒤까지 커밋했지만, 여기 컨슈머 중 아무도 처리하지 않았습니다.",
  "{0} has not read it yet.": "{0}[은/는] 아직 읽지 않았습니다.",
  "committed {0} > {1}: a restart does not read it again": "커밋 {0} > {1}: 다시 시작해도 다시 읽지 않습니다",
  "committed {0} ≤ {1}: a restart reads it again": "커밋 {0} ≤ {1}: 다시 시작하면 다시 읽습니다",
  "{0} polls offsets {1} to {2} of {3}.": "{0}[이/가] {3}의 오프셋 {1}부터 {2}까지 가져갑니다.",
  "{0} commits {1} of {2}.": "{0}[이/가] {2}의 {1}[을/를] 커밋합니다.",
  "Why is it gone?": "왜 없어졌나요?",
  "The log starts at offset {0} now: what was before is deleted.":
    "로그가 이제 오프셋 {0}에서 시작합니다. 그 앞은 삭제되었습니다.",
  "Nothing is here yet: the log end offset is {0}, and that is where the next record goes.":
    "아직 아무것도 없습니다. 로그 끝 오프셋이 {0}이고 다음 레코드가 여기에 기록됩니다.",
  "Its batch is compressed with {0}, which cannot be opened here.":
    "배치가 {0}[으로/로] 압축되어 여기서는 열 수 없습니다.",
  "Who runs the server hides values of this topic, or a part of them.":
    "서버 운영자가 이 토픽의 값을 전부 또는 일부 가렸습니다.",
  "Why is there no record?": "왜 레코드가 없나요?",
  "Compaction took it away: a later record has the same key, or it was a tombstone older than delete.retention.ms. Offsets never move, so the gap stays.":
    "컴팩션이 지웠습니다. 나중 레코드가 같은 키를 가지거나, delete.retention.ms보다 오래된 툼스톤이었습니다. 오프셋은 바뀌지 않으므로 빈자리가 남습니다.",
  "It is a marker that the transaction coordinator wrote to {0} the transaction of producer id {1}. It takes an offset, and no application ever sees it: that is why lag can stay at 1.":
    "트랜잭션 코디네이터가 프로듀서 ID {1}의 트랜잭션을 끝내며({0}) 남긴 마커입니다. 오프셋을 차지하지만 애플리케이션에는 보이지 않습니다. 그래서 랙이 1로 남을 수 있습니다.",

  // Answers about a partition.
  "Who leads it, and why?": "리더는 누구이고, 왜 그런가요?",
  "Nobody: no replica that may lead is up. Nothing can be written or read.":
    "리더가 없습니다. 리더가 될 수 있는 복제본이 떠 있지 않아 쓰지도 읽지도 못합니다.",
  "Broker {0}, since leader epoch {1}.": "브로커 {0}, 리더 에포크 {1}부터.",
  "Why is the high watermark {0}?": "하이 워터마크는 왜 {0}인가요?",
  "high watermark = min(log end offsets of the ISR)": "하이 워터마크 = min(ISR의 로그 끝 오프셋)",
  "May lead when the ISR is empty: {0}. Nothing has been committed since, so no committed record is missing there.":
    "ISR이 비면 리더가 될 수 있습니다: {0}. 그 뒤로 커밋된 것이 없으므로, 거기에 빠진 커밋된 레코드는 없습니다.",
  "The ISR is empty. The high watermark does not move until the partition has a leader again.":
    "ISR에 아무도 없습니다. 파티션 리더가 다시 생길 때까지 그대로 있습니다.",
  "Not in the ISR, so they do not count: {0}.": "ISR에 없어서 계산에 들지 않습니다: {0}.",
  "The partition has only one replica. Its records can be read at once, and are lost with its disk.":
    "복제본이 하나뿐입니다. 쓴 것은 바로 읽을 수 있고, 디스크와 함께 사라집니다.",
  "It still stands at {0}: the partition leader learns what a follower has from its next fetch.":
    "아직 {0}입니다. 파티션 리더는 팔로워가 어디까지 가졌는지 그다음 fetch에서 알게 됩니다.",
  "Why is the log end offset {0}?": "로그 끝 오프셋은 왜 {0}인가요?",
  "last offset {0} + 1 = {1}": "마지막 오프셋 {0} + 1 = {1}",
  "It is where the partition leader writes the next record. Offsets count every record that was ever written, and markers of transactions too.":
    "파티션 리더가 다음 레코드를 쓸 자리입니다. 오프셋은 지금까지 기록된 모든 레코드와 트랜잭션 마커까지 셉니다.",
  "broker {0} has it up to {1}: {2} behind": "브로커 {0}: {1}까지, {2}개 뒤처짐",
  "Why is the last stable offset {0}?": "마지막 안정 오프셋은 왜 {0}인가요?",
  "last stable offset = min(high watermark, first offset of each open transaction)":
    "마지막 안정 오프셋 = min(하이 워터마크, 열린 트랜잭션마다 첫 오프셋)",
  "No transaction is open here: read_committed consumers can read as far as others.":
    "여기 열린 트랜잭션이 없습니다. read_committed 컨슈머도 다른 컨슈머만큼 읽을 수 있습니다.",
  "Consumers with isolation.level=read_committed wait here until the transaction of producer id {0} commits, aborts, or is open longer than transaction.timeout.ms.":
    "isolation.level=read_committed 컨슈머는 프로듀서 ID {0}의 트랜잭션이 커밋되거나 중단되거나 transaction.timeout.ms보다 오래 열려 있을 때까지 여기서 기다립니다.",
  "Why does the log start at {0}?": "로그는 왜 {0}에서 시작하나요?",
  "Nothing was deleted so far: the first record ever written is still there, unless compaction took it.":
    "아직 삭제된 것이 없습니다. 컴팩션이 지우지 않았다면 처음 기록된 레코드가 그대로 있습니다.",
  "Whole segments older than retention.ms, or beyond retention.bytes, are deleted; or somebody deleted records.":
    "retention.ms보다 오래되었거나 retention.bytes를 넘는 세그먼트는 통째로 삭제됩니다. 아니면 누군가 레코드를 삭제했습니다.",

  // Answers about a group's offsets and lag in a partition.
  "Why is the lag {0}?": "랙은 왜 {0}인가요?",
  "lag = high watermark {0} − committed {1} = {2}": "랙 = 하이 워터마크 {0} − 커밋 {1} = {2}",
  "lag = high watermark {0} − log start offset {1} = {2}, for nothing is committed":
    "랙 = 하이 워터마크 {0} − 로그 시작 오프셋 {1} = {2} (커밋 없음)",
  "What is committed, and why?": "무엇이 커밋되었고, 왜 그런가요?",
  "{0} is the next offset to read: everything before it counts as done.":
    "{0}[은/는] 다음에 읽을 오프셋입니다. 그 앞은 모두 끝난 것으로 칩니다.",
  "Nothing yet: whoever owns the partition starts where auto.offset.reset says.":
    "아직 없습니다. 파티션을 가진 멤버는 auto.offset.reset이 정한 곳에서 시작합니다.",
  "Nobody in the group owns the partition now.": "지금 그룹에서 이 파티션을 가진 멤버가 없습니다.",
  "position {0} − processed up to {1} = {2} in hand": "포지션 {0} − 처리 {1} = 처리 대기 {2}개",
  "Who took over, and when?": "누가 언제 이어받았나요?",
  "{0} took over {1}: {2} s after {3} had stopped.":
    "{0}[이/가] {1}[을/를] 이어받았습니다. {3}[이/가] 멈춘 지 {2}초 뒤입니다.",
  "{0} itself has {1} again: {2} s after it had stopped.":
    "{0} 자신이 {1}[을/를] 다시 읽습니다. 멈춘 지 {2}초 뒤입니다.",
  "Nobody: {0} has no other member. {1} wait for one that comes.":
    "아무도 없습니다. {0}에 다른 멤버가 없어서 {1}[은/는] 새 멤버를 기다립니다.",
  "Nobody yet: the coordinator counts on {0} until its session runs out, in {1} s. Until then nobody reads {2}.":
    "아직 아무도 없습니다. 코디네이터는 세션이 만료될 때까지 {1}초 더 {0}[을/를] 기다립니다. 그동안 {2}[은/는] 아무도 읽지 않습니다.",
  "Nobody yet: the group is still assigning {0} again.":
    "아직 아무도 없습니다. 컨슈머 그룹이 {0}[을/를] 다시 나누고 있습니다.",
  "Broker {0} took over {1} as partition leader: {2} s after broker {3} had stopped.":
    "브로커 {0}[이/가] {1}의 파티션 리더를 이어받았습니다. 브로커 {3}[이/가] 멈춘 지 {2}초 뒤입니다.",
  "Nobody yet: the controller waits for its heartbeats for broker.session.timeout.ms, and then chooses other partition leaders.":
    "아직 아무도 없습니다. 컨트롤러는 broker.session.timeout.ms 동안 하트비트를 기다린 뒤 다른 파티션 리더를 고릅니다.",
  "Nobody, for {0}: no other replica was in the ISR.":
    "{0}[은/는] 이어받은 브로커가 없습니다. ISR에 다른 복제본이 없었습니다.",
  "How did it come to this?": "어떻게 이렇게 되었나요?",
  "What is wrong?": "무엇이 잘못되었나요?",
  "What led to this?": "무엇 때문인가요?",
  "The group had no committed offset that is still valid, so it began at the oldest record.":
    "그룹에 아직 유효한 커밋된 오프셋이 없어서, 가장 오래된 레코드부터 시작했습니다.",
  "The group was away for longer than offsets.retention.minutes, and Kafka forgot its committed offset.":
    "그룹이 offsets.retention.minutes보다 오래 자리를 비워서 Kafka가 커밋된 오프셋을 잊었습니다.",
  "A member that the coordinator does not hear of loses its partitions. What it has in hand it processes all the same, as it cannot know.":
    "하트비트가 끊긴 멤버는 파티션을 빼앗깁니다. 멤버는 그 사실을 모르니, 이미 가져간 레코드는 그대로 처리합니다.",
  "A member that does not poll in time leaves its group. What it has in hand it processes all the same, beside the next owner.":
    "제때 poll하지 않는 멤버는 그룹을 떠납니다. 그래도 이미 가져간 레코드는 다음 담당 멤버와 동시에 그대로 처리합니다.",
  "The application has moved the consumer back to an earlier offset.":
    "애플리케이션이 컨슈머를 더 앞의 오프셋으로 되돌렸습니다.",
  "Kafka keeps order only within a partition. After partitions are added, a key can move to another partition.":
    "Kafka는 파티션 안에서만 순서를 지킵니다. 파티션을 늘리면 키가 다른 파티션으로 옮겨 갈 수 있습니다.",
  "Kafka keeps order only within a partition. The producers of this topic chose different partitions for a key.":
    "Kafka는 파티션 안에서만 순서를 지킵니다. 이 토픽의 프로듀서들이 같은 키에 서로 다른 파티션을 골랐습니다.",
  "{0} took over {1}: {2} s after the last heartbeat of {3}.":
    "{0}[이/가] {1}[을/를] 이어받았습니다. {3}의 마지막 하트비트로부터 {2}초 뒤입니다.",
  "lag = high watermark {0} − offset {1}, where auto.offset.reset started the consumer = {2}":
    "랙 = 하이 워터마크 {0} − auto.offset.reset으로 시작한 오프셋 {1} = {2}",
  "A share group delivers a record again when it was released, or not acknowledged in time, up to share.delivery.count.limit times. Whoever processes it must be able to do so twice.":
    "공유 그룹은 반납되었거나 제때 확인 응답이 오지 않은 레코드를 share.delivery.count.limit번까지 다시 전달합니다. 처리하는 쪽은 같은 레코드를 두 번 처리해도 괜찮아야 합니다.",
  "Somebody has deleted the group's committed offset, so that it begins where auto.offset.reset says.":
    "누군가 그룹의 커밋된 오프셋을 삭제해서, auto.offset.reset이 정한 곳에서 시작합니다.",
  "Somebody has deleted the group, and its committed offsets with it. A new group of that name begins where auto.offset.reset says.":
    "누군가 그룹을 커밋된 오프셋과 함께 삭제했습니다. 같은 이름의 새 그룹은 auto.offset.reset이 정한 곳에서 시작합니다.",
  "With assign() an application chooses partitions itself, and nothing keeps others away from them. With subscribe() the group gives each partition to one member.":
    "assign()을 쓰면 애플리케이션이 파티션을 직접 고르고, 다른 컨슈머가 같은 파티션을 읽는 것을 막을 수 없습니다. subscribe()를 쓰면 그룹이 파티션마다 멤버 하나를 정합니다.",
  "Somebody has set the group back, so that it reads these records once more.":
    "누군가 그룹의 오프셋을 예전 위치로 되돌려, 이 레코드를 한 번 더 읽습니다.",
  "What came before is not remembered any more: the chain begins here.":
    "그 앞의 기록은 남아 있지 않습니다. 과정은 여기서 시작합니다.",

  // Answers about a member.
  "Why is it not in the group?": "왜 그룹에 없나요?",
  "It crashed without leaving the group, and its session timed out.":
    "그룹에 알리지 못하고 죽었고, 세션이 만료되었습니다.",
  "It is frozen: no heartbeat came for session.timeout.ms, and the coordinator took it out.":
    "먹통입니다. session.timeout.ms 동안 하트비트가 없어 코디네이터가 그룹에서 제외했습니다.",
  "No heartbeat arrived for session.timeout.ms, and the coordinator removed the member.":
    "session.timeout.ms 동안 하트비트가 도착하지 않아 코디네이터가 멤버를 제외했습니다.",
  "It did not poll for max.poll.interval.ms, and left by itself. Its heartbeats went on all the time: they are another thread's.":
    "max.poll.interval.ms 동안 poll하지 않아 스스로 나갔습니다. 하트비트는 다른 스레드의 일이라 내내 계속되었습니다.",
  "time to process {0} ms × max.poll.records {1} > max.poll.interval.ms {2}":
    "처리 시간 {0}ms × max.poll.records {1} > max.poll.interval.ms {2}",
  "Another process uses its group.instance.id: the newer one wins.":
    "다른 프로세스가 같은 group.instance.id를 씁니다. 나중에 시작한 쪽이 남습니다.",
  "poll threw an error, and it ended: {0}.": "poll이 오류를 던져 끝났습니다: {0}.",
  "It left.": "나갔습니다.",
  "It never asked to join: it chose its partitions by hand, with assign(). So it needs no heartbeats, nothing is taken from it or given to others when it ends, and it may commit only while the group has no members.":
    "그룹에 들어가기를 요청한 적이 없습니다. assign()으로 파티션을 직접 골랐습니다. 그래서 하트비트가 필요 없고, 파티션을 빼앗기지도 않으며, 끝나도 다른 컨슈머가 이어받지 않습니다. 커밋은 그룹에 멤버가 없을 때만 할 수 있습니다.",
  "It has asked to join, and is not in the group yet.":
    "그룹에 들어가기를 요청했지만 아직 들어가지 못했습니다.",
  "Why does it wait?": "왜 기다리나요?",
  "Why does the group wait for it?": "그룹은 왜 이 멤버를 기다리나요?",
  "The group rebalances, and this member does not join again. The coordinator counts on it until its session runs out: so long the others wait.":
    "그룹이 리밸런스 중인데 이 멤버가 다시 들어오지 않습니다. 코디네이터는 세션이 만료될 때까지 이 멤버를 기다리고, 그동안 나머지 멤버도 기다립니다.",
  "The group rebalances. The coordinator answers nobody until every member has joined again, or its rebalance timeout (max.poll.interval.ms) has passed: all wait for the slowest.":
    "그룹이 리밸런스 중입니다. 코디네이터는 모든 멤버가 다시 들어오거나 리밸런스 타임아웃(max.poll.interval.ms)이 지날 때까지 아무에게도 답하지 않습니다. 모두 가장 느린 멤버를 기다립니다.",
  "Why is it idle?": "왜 놀고 있나요?",
  "{0} partitions < {1} members": "파티션 {0}개 < 멤버 {1}명",
  "It subscribes to {0}, and that topic does not exist.": "{0} 토픽을 구독하지만 그런 토픽이 없습니다.",
  "The group had an assignment just before it came. The next one is made with the first heartbeat after {0}, so that many who come at once do not cost one each.":
    "이 멤버가 오기 바로 전에 그룹이 할당을 마쳤습니다. 다음 할당은 {0}[이/가] 지난 뒤 첫 하트비트 때 합니다. 여럿이 한꺼번에 와도 한 명마다 새로 할당하지 않으려는 것입니다.",
  "The group has just begun: its coordinator first notes from where it reads each partition. Members get them with their next heartbeat.":
    "그룹이 막 시작되었습니다. 코디네이터가 먼저 각 파티션을 어디서부터 읽을지 기록합니다. 멤버는 다음 하트비트 때 파티션을 받습니다.",
  "In one group a partition has at most one owner, so whoever comes last finds none. Add partitions, or take the place of somebody who leaves.":
    "한 그룹에서 파티션의 담당 멤버는 많아야 하나이므로 마지막 멤버에게는 남는 것이 없습니다. 파티션을 늘리거나, 나가는 멤버의 자리를 이어받아야 합니다.",
  "Why does it have {0}?": "왜 {0}[을/를] 맡았나요?",
  "range divides each topic by itself: members in the order of their ids get one run each, and the first ones the remainder. With several topics the first members get more of all.":
    "range는 토픽마다 따로 나눕니다. 멤버 ID 순서로 연속된 구간을 하나씩 받고 앞 멤버가 나머지를 받습니다. 토픽이 여럿이면 토픽마다 앞 멤버가 더 받습니다.",
  "it is number {0} of {1}: partitions {0}, {0} + {1}, {0} + 2 × {1} … of {2}, counted from 0":
    "멤버 {1}명 중 {0}번: 전체 {2}개 중 {0}, {0} + {1}, {0} + 2 × {1} … (0부터 셈)",
  "roundrobin deals all partitions out one by one, over the members in the order of their ids.":
    "roundrobin은 멤버 ID 순서로 모든 파티션을 하나씩 돌립니다.",
  "{0} partitions / {1} members: {2} to {3} each": "파티션 {0}개 / 멤버 {1}명: 각각 {2}–{3}개",
  "{0} partitions / {1} members: {2} each": "파티션 {0}개 / 멤버 {1}명: 각각 {2}개",
  "members {0} / partitions {1}: up to {2} for each partition":
    "멤버 {0}명 / 파티션 {1}개: 파티션마다 {2}명까지",
  "It is the only member of its group, and gets all partitions.":
    "그룹에 혼자 있으므로 모든 파티션을 맡습니다.",
  "The coordinator assigns (KIP-932). Several members may read one partition: each record goes to one of them. The group epoch is {0} and this member's epoch is {1}.":
    "코디네이터가 할당합니다(KIP-932). 여러 멤버가 한 파티션을 함께 읽을 수 있고, 레코드마다 그중 하나가 받습니다. 그룹 에포크는 {0}, 이 멤버의 에포크는 {1}입니다.",
  "The coordinator assigns (KIP-848): evenly, and everybody keeps what they had as far as that is even. Its group epoch is {0} and this member's epoch is {1}.":
    "코디네이터가 고르게 나누되(KIP-848), 맡고 있던 파티션은 되도록 그대로 둡니다. 그룹 에포크는 {0}, 이 멤버의 에포크는 {1}입니다.",
  "The coordinator assigns tasks (KIP-1071), and a member reads the partitions of its active tasks. A task stays where its state is, unless that unbalances the group. No member gets a task while a topic of the application is missing.":
    "코디네이터가 태스크를 할당하고(KIP-1071), 멤버는 자기 액티브 태스크의 파티션을 읽습니다. 그룹의 균형이 깨지지 않는 한 태스크는 상태가 있는 곳에 남습니다. 애플리케이션의 토픽이 하나라도 없으면 어느 멤버도 태스크를 받지 못합니다.",
  "{0} divides evenly, and everybody keeps what they had as far as that is even.":
    "{0}[은/는] 고르게 나누되, 맡고 있던 파티션은 되도록 그대로 둡니다.",
  "{0}: {1} / {2} = {3} each, and the first {4} get one more":
    "{0}: {1} / {2} = 각각 {3}개, 앞의 멤버 {4}명은 하나 더",
  "it is number {0} from 0: {0} × {1} + {2} = {3}, so it gets {4}":
    "0부터 {0}번: {0} × {1} + {2} = {3}, 그래서 {4}",
  "It has other partitions now. Members or partitions have changed since the assignment, racks were used, or some members do not subscribe to the topic.":
    "지금 맡은 것은 이와 다릅니다. 멤버나 파티션이 지금과 다를 때 할당되었거나, 랙(rack)에 따라 나누었거나, 이 토픽을 구독하지 않는 멤버가 있습니다.",
  "When would the coordinator give up on it?": "코디네이터는 언제 이 멤버를 포기하나요?",
  "last heartbeat {0} + {1} {2} = {3} ms: {4} ms from now":
    "마지막 하트비트 {0} + {1} {2} = {3}ms: 지금부터 {4}ms",
  "last poll {0} + max.poll.interval.ms {1} = {2} ms: {3} ms from now":
    "마지막 poll {0} + max.poll.interval.ms {1} = {2}ms: 지금부터 {3}ms",
  "{0} records in hand × {1} ms each = {2} ms until the next poll":
    "처리 대기 레코드 {0}개 × {1}ms = 다음 poll까지 {2}ms",
  "It is run from elsewhere: only what it tells the coordinator is known here.":
    "다른 곳에서 실행됩니다. 코디네이터에 알린 것만 여기서 알 수 있습니다.",
  "It is frozen: no heartbeat leaves it. If the session runs out first, it is taken out of the group.":
    "먹통이라 하트비트가 나가지 않습니다. 세션이 먼저 만료되면 그룹에서 제외됩니다.",
  "It crashed without leaving the group: nobody reads its partitions until its session times out.":
    "그룹에 알리지 못하고 죽었습니다. 세션이 만료될 때까지 파티션은 그대로 기다립니다.",
  "Its application does not poll, and its heartbeats go on: only max.poll.interval.ms finds out.":
    "애플리케이션이 poll하지 않지만 하트비트는 계속됩니다. max.poll.interval.ms가 지나야 드러납니다.",

  // Answers about a group.
  "Who coordinates it?": "코디네이터는 누구인가요?",
  "The partition leader of {0} is its coordinator: broker {1}.":
    "{0}의 파티션 리더가 코디네이터입니다: 브로커 {1}.",
  "Why is the generation {0}?": "세대는 왜 {0}인가요?",
  "It is the group epoch: it goes up whenever a member or a topic changes what is to be assigned. Each member then follows at its own pace.":
    "그룹 에포크입니다. 멤버나 토픽이 바뀌어 다시 할당해야 할 때마다 올라가고, 멤버는 각자의 속도로 따라갑니다.",
  "It goes up with each rebalance: whenever a member comes, goes, or changes its subscription, all join again.":
    "리밸런스마다 올라갑니다. 멤버가 들어오거나 나가거나 구독을 바꿀 때마다 모두 다시 들어옵니다.",
  "It is the sum over the partitions of high watermark − committed offset.":
    "파티션마다 하이 워터마크 − 커밋된 오프셋을 더한 값입니다.",

  // Answers about a producer.
  "When does a record count as written?": "레코드는 언제 기록된 것으로 보나요?",
  "acks=0: as soon as it is sent. Nobody answers, so what is lost is lost without a word.":
    "acks=0: 보내는 즉시입니다. 아무도 응답하지 않으므로 유실되어도 알 수 없습니다.",
  "acks=1: as soon as the partition leader has it. If that broker fails before a follower has fetched it, it is lost.":
    "acks=1: 파티션 리더가 받는 즉시입니다. 팔로워가 가져가기 전에 그 브로커가 죽으면 유실됩니다.",
  "acks=all: as soon as every replica in the ISR has it, and the ISR must have min.insync.replicas of them.":
    "acks=all: ISR의 모든 복제본이 받는 즉시입니다. ISR에는 복제본이 min.insync.replicas개 이상 있어야 합니다.",
  "It is idempotent: each batch carries a producer id, an epoch and a sequence number, so a broker writes it once and in order, however often it is sent.":
    "멱등 프로듀서입니다. 배치마다 프로듀서 ID, 에포크, 시퀀스 번호가 있어 몇 번을 보내도 브로커가 한 번만, 순서대로 씁니다.",
  "It is not idempotent: a batch that is sent again may be in the log twice, or after a later one.":
    "멱등 프로듀서가 아닙니다. 다시 보낸 배치가 로그에 두 번 있거나 나중 배치 뒤에 올 수 있습니다.",

  // Answers about a broker.
  "What is it now, and why?": "지금 상태와 그 이유는?",
  "Its process is not running.": "프로세스가 떠 있지 않습니다.",
  "It runs, and the controller has not heard of it for broker.session.timeout.ms: it is fenced, leads nothing and is in no ISR.":
    "떠 있지만 컨트롤러에 broker.session.timeout.ms 동안 하트비트가 오지 않았습니다. 차단(fenced)되어 리더도 아니고 ISR에도 없습니다.",
  "Its process gets no time: what is sent to it waits.":
    "프로세스가 멈춰 있어 이 브로커로 보낸 요청은 기다립니다.",
  "It runs, and it is the active controller: it chooses partition leaders and keeps the ISRs.":
    "떠 있고 활성 컨트롤러입니다. 파티션 리더를 고르고 ISR을 관리합니다.",
  "It runs, and the controller hears its heartbeats.": "떠 있고 컨트롤러가 하트비트를 받고 있습니다.",
  "leads {0}, follows {1} in sync, {2} out of sync": "리더 {0}, 동기화된 팔로워 {1}, 뒤처진 팔로워 {2}",

  // Descriptions of the Kafka equivalents of script lines.
  "It runs, and everything takes it {0} ms longer.": "실행 중이지만 모든 일에 {0}ms씩 더 걸립니다.",
  "Its disk is full. Kafka ends when it cannot write, and does not start until the disk has free space.":
    "디스크가 가득 찼습니다. Kafka는 쓸 수 없으면 종료하고, 공간이 생기기 전에는 시작하지 않습니다.",

  // Answers about lost, duplicated, reordered and skipped records.
  "This can happen with {0}.": "{0} 때문에 생길 수 있는 일입니다.",
  "Why was it lost?": "왜 유실되었나요?",
  "Why is it in the log twice?": "왜 로그에 두 번 있나요?",
  "Why is it out of order?": "왜 순서가 어긋났나요?",
  "Why will nobody process it?": "왜 아무도 처리하지 않게 되나요?",
  "Why was it read twice?": "왜 두 번 읽혔나요?",
  "Why was it skipped?": "왜 건너뛰었나요?",
  "Why was it processed out of order?": "왜 순서와 다르게 처리되었나요?",
  "acks=all waits until every replica in the ISR has a record.":
    "acks=all은 ISR의 모든 복제본이 레코드를 가질 때까지 기다립니다.",
  "acks=all, with min.insync.replicas of at least 2, waits until another broker has a record too.":
    "acks=all과 min.insync.replicas 2 이상이면 다른 브로커도 레코드를 가질 때까지 기다립니다.",
  "With min.insync.replicas=2 a record is acknowledged only when a second broker has it.":
    "min.insync.replicas=2이면 두 번째 브로커도 받아야 확인 응답이 옵니다.",
  "With a replication factor of 3 two more brokers have a copy.":
    "복제 계수가 3이면 다른 브로커 두 대에도 복제본이 있습니다.",
  "Somebody had a replica lead that was not in the ISR. Otherwise the partition would have waited for one that was.":
    "누군가 ISR에 없던 복제본을 리더로 뽑았습니다. 그러지 않았다면 파티션은 ISR에 있던 복제본을 기다렸을 것입니다.",
  "unclean.leader.election.enable=false would have left the partition without a leader instead.":
    "unclean.leader.election.enable=false였다면 대신 파티션에 리더가 없었을 것입니다.",
  "enable.idempotence=true lets brokers find out that they have a batch already.":
    "enable.idempotence=true이면 브로커가 이미 가진 배치인지 알아냅니다.",
  "The group was new in this partition. By default, a new group reads only the records that come after its start.":
    "그룹이 이 파티션을 처음 읽었습니다. 새 그룹은 기본적으로 시작한 뒤에 들어온 레코드만 읽습니다.",
  "A partition has records before its consumers hear of it, which takes up to metadata.max.age.ms. With auto.offset.reset=latest the consumers start after these records.":
    "파티션에는 컨슈머가 알기 전부터 레코드가 쌓이고, 알게 되기까지 최대 metadata.max.age.ms가 걸립니다. auto.offset.reset=latest이면 컨슈머는 그 레코드 뒤에서 시작합니다.",
  "Whatever was processed after the last commit is processed again by the next owner.":
    "마지막 커밋 뒤에 처리한 것은 다음 담당 멤버가 다시 처리합니다.",
  "Nobody commits: the next owner starts where the last commit was, or where auto.offset.reset says.":
    "아무도 커밋하지 않습니다. 다음 담당 멤버는 마지막 커밋이나 auto.offset.reset이 정한 곳에서 시작합니다.",
  "A commit and the work that it stands for are two things, and a crash may come between them: after the work means at least once, before it means at most once.":
    "커밋과 실제 처리는 별개라 그 사이에 죽을 수 있습니다. 처리한 뒤 커밋하면 최소 한 번, 먼저 커밋하면 최대 한 번입니다.",

  // Answers about messages in flight, requests to coordinators, and earlier partition owners.
  "records on their way, {0}": "{0}의 이동 중인 레코드",
  "partition {0}": "파티션 {0}",
  "What is it?": "무엇인가요?",
  "Records: {0}, from offset {1} on. The partition leader, broker {2}, sent them to its follower, broker {3}, in answer to a fetch.":
    "레코드 {0}개, 오프셋 {1}부터입니다. 파티션 리더인 브로커 {2}[이/가] fetch에 대한 응답으로 팔로워인 브로커 {3}[으로/로] 보냈습니다.",
  "It is not on its way any more: it has arrived, or it was lost.":
    "더 이상 이동 중이 아닙니다. 도착했거나 유실되었습니다.",
  "Since when, and when does it arrive?": "언제 떠났고 언제 도착하나요?",
  "Only for the way between the two brokers. The high watermark may move one fetch later: the partition leader learns from it what the follower has.":
    "두 브로커 사이의 이동 시간만 기다립니다. 하이 워터마크는 다음 fetch 때 움직일 수 있습니다. 파티션 리더는 그 fetch를 보고 팔로워가 무엇을 가졌는지 압니다.",
  "left at {0} + {1} ms on the way = {2} ms: {3} ms from now":
    "{0}에 출발 + 이동 {1}ms = {2}ms: 지금부터 {3}ms 뒤",
  "left at {0} + {1} ms on the way = {2} ms": "{0}에 출발 + 이동 {1}ms = {2}ms",
  "left at {0} ms": "{0}ms에 출발",
  "Records: {0}, from offset {1} on. Broker {2} sent them to {3} in answer to a fetch.":
    "레코드 {0}개, 오프셋 {1}부터입니다. 브로커 {2}[이/가] fetch에 대한 응답으로 {3}에 보냈습니다.",
  "Records: {0}, in a batch that {1} sent to broker {2}. They have no offset yet: the partition leader gives it.":
    "레코드 {0}개입니다. {1}[이/가] 브로커 {2}[으로/로] 보낸 배치입니다. 아직 오프셋이 없습니다. 오프셋은 파티션 리더가 매깁니다.",
  "Broker {0} does not lead the partition any more: it will refuse the batch, and the producer asks anew who does and sends again.":
    "브로커 {0}[은/는] 더 이상 이 파티션의 리더가 아닙니다. 배치를 거부하고, 프로듀서는 리더를 다시 알아낸 뒤 재전송합니다.",
  "What does it wait for?": "무엇을 기다리나요?",
  "Only for the way. With acks=0 the producer waits for no answer: if the batch is lost, it never knows.":
    "이동 시간만 기다립니다. acks=0이면 프로듀서는 응답을 기다리지 않으므로 배치가 유실되어도 알지 못합니다.",
  "Only for the way. With acks=1 the partition leader answers as soon as it has the batch, before any follower does.":
    "이동 시간만 기다립니다. acks=1이면 파티션 리더는 팔로워가 받기 전이라도 배치를 기록하는 즉시 응답합니다.",
  "For the way, and then for the ISR: with acks=all the partition leader answers when all replicas in the ISR have the batch, {0} now.":
    "이동 시간을 기다린 뒤 ISR을 기다립니다. acks=all이면 ISR의 모든 복제본(지금 {0}개)이 배치를 가졌을 때 파티션 리더가 응답합니다.",
  "Only for the way. Then the consumer holds the records, and each poll gives its application max.poll.records of them at most.":
    "이동 시간만 기다립니다. 그 뒤 컨슈머가 레코드를 들고 있다가 poll마다 최대 max.poll.records개를 애플리케이션에 넘깁니다.",
  "answer to {0} of {1}": "{1}의 {0}에 대한 응답",
  "{0} of {1}": "{1}의 {0}",
  "What is it for?": "무엇을 위한 요청인가요?",
  "It was lost on the way: whoever sent it waits for request.timeout.ms, and then sends it again.":
    "도중에 유실되었습니다. 보낸 쪽은 request.timeout.ms 동안 기다린 뒤 다시 보냅니다.",
  "The coordinator, broker {0}, answered {1}.": "코디네이터인 브로커 {0}[이/가] {1}[으로/로] 응답했습니다.",
  "The coordinator of {0} is broker {1}.": "{0}의 코디네이터는 브로커 {1}입니다.",
  "The member asks to be in the next generation, and says which assignors it knows. The coordinator answers when all members have joined, or the slowest has run out of time.":
    "멤버가 다음 세대에 들어가기를 요청하면서 쓸 수 있는 할당자를 알립니다. 코디네이터는 모든 멤버가 들어오거나 가장 느린 멤버의 시간이 다 되면 응답합니다.",
  "The first heartbeat, with epoch 0: the member asks to come in. The coordinator answers at once, and assigns partitions without stopping the others (KIP-848).":
    "에포크 0인 첫 하트비트로, 멤버가 들어가기를 요청합니다. 코디네이터는 바로 응답하고 다른 멤버를 멈추지 않은 채 파티션을 할당합니다(KIP-848).",
  "The group leader hands in who gets what, the others ask for it. The coordinator answers all of them when the leader's assignment is there.":
    "그룹 리더는 할당 결과를 내고, 나머지 멤버는 그 결과를 요청합니다. 코디네이터는 리더의 할당이 오면 모두에게 응답합니다.",
  "It starts the session of the member anew, and its answer tells whether the group rebalances.":
    "멤버의 세션 시간을 다시 시작합니다. 응답은 그룹이 리밸런스 중인지 알려 줍니다.",
  "It starts the session of the member anew, says which partitions it has, and its answer says which ones it should have (KIP-848).":
    "멤버의 세션 시간을 다시 시작하고 가진 파티션을 알립니다. 응답은 가져야 할 파티션을 알려 줍니다(KIP-848).",
  "The member says goodbye, so that nobody has to wait for its session to run out.":
    "멤버가 떠난다고 알립니다. 그래서 세션이 만료되기를 기다릴 필요가 없습니다.",
  "It writes down the next offset to read of each partition: whoever owns the partition later starts there.":
    "파티션마다 다음에 읽을 오프셋을 기록합니다. 나중에 그 파티션을 맡는 멤버가 거기서 시작합니다.",
  "A new owner asks where to start: at the committed offset, or, without a commit, where auto.offset.reset says.":
    "새 담당 멤버가 어디서 시작할지 묻습니다. 커밋된 오프셋에서, 없으면 auto.offset.reset이 정한 곳에서 시작합니다.",
  "{0} in {1}, generation {2}": "{1}의 {0}, 세대 {2}",
  "Who had it?": "누가 맡았나요?",
  "Nobody in this group: no member subscribed to the topic, or nobody was in.":
    "이 그룹에서는 아무도 맡지 않았습니다. 토픽을 구독한 멤버가 없었거나 멤버가 한 명도 없었습니다.",
  "Nobody yet: the old owner had to give it up first. The new one gets it in the next step (KIP-429, KIP-848).":
    "아직 아무도 맡지 않았습니다. 이전 담당 멤버가 먼저 반납해야 하며, 새 담당 멤버는 다음 단계에서 받습니다(KIP-429, KIP-848).",
  "Why was it paused?": "왜 멈춰 있었나요?",
  "{0} ms without a reader": "{0}ms 동안 읽는 멤버 없음",
  "The old owner gives a partition up with a heartbeat, and the new one learns of it with the next one of its own. All others read on (KIP-848).":
    "이전 담당 멤버는 하트비트로 파티션을 반납하고, 새 담당 멤버는 자신의 다음 하트비트에서 그것을 압니다. 나머지는 계속 읽습니다(KIP-848).",
  "Cooperative: only what moves is given up, and it waits for a second rebalance. All others read on (KIP-429).":
    "cooperative 방식: 옮겨 가는 파티션만 반납하고 두 번째 리밸런스를 기다립니다. 나머지는 계속 읽습니다(KIP-429).",
  "Eager: every member gives up all that it has before it joins again, and nobody reads until the new assignment is there, whether a partition moves or not.":
    "eager 방식: 모든 멤버가 가진 것을 전부 반납하고 다시 들어옵니다. 파티션이 옮겨 가든 아니든 새 할당이 올 때까지 아무도 읽지 않습니다.",
  "It is not remembered at this instant: it is yet to come, or too many came after it.":
    "이 시점의 기록이 없습니다. 아직 일어나지 않았거나 그 뒤로 너무 많은 일이 있었습니다.",
  "It moved, and from whom is not remembered any more.":
    "옮겨 왔습니다. 누구에게서 왔는지는 기록에 남아 있지 않습니다.",
  "{0} had it.": "{0}[이/가] 맡았습니다.",
  "Why did it move?": "왜 옮겨 갔나요?",
  "Before it was with {0}. When somebody comes or goes the assignor divides anew, and this partition fell to {1}.":
    "전에는 {0}[이/가] 맡았습니다. 멤버가 들어오거나 나가면 할당자가 다시 나누며, 이 파티션은 {1}[으로/로] 넘어갔습니다.",
  "It is the first owner that is remembered.": "기록에 남은 첫 담당 멤버입니다.",
  "It had it before too: the partition did not move.":
    "전에도 이 멤버가 맡았습니다. 파티션은 옮겨 가지 않았습니다.",
};
