// Package script implements Partita's command language. Every user action is one line: buttons emit lines, and the
// console reads lines. Lessons, share links and golden tests are lists of lines.
//
// A line consists of words separated by blanks (a noun, then a verb or a name), followed by settings of the form
// name=value. Double quotes enclose text with blanks; inside them, a backslash escapes " and \. A # at the start
// of a word begins a comment. Settings have Kafka's names. Durations are written as 200ms, 2s, 1m or plain
// milliseconds, and rates as 5/s.
//
//	cluster brokers=3 racks=a,b,c latency=2ms      configures the cluster; only while it is still empty
//	cluster date=2026-12-18T09:30       the wall clock at the start (UTC); the default is 1970
//	broker crash 102            kill -9; "broker crash 102 unsynced" also loses unflushed data
//	broker stop 102             controlled shutdown: leadership moves to other brokers first
//	broker start 102
//	broker pause 102            freezes the process; requests to it wait
//	broker resume 102
//	broker slow 102 200ms       delays everything that the broker does; 0 ends the delay
//	broker disk-full 102        the broker stops, and cannot start until disk-free
//	broker disk-free 102
//	broker config 102 replica.lag.time.max.ms=10s   "all" in place of 102 selects all brokers
//	elect preferred orders-0    without a partition: all partitions
//	elect unclean orders-0      elects any running replica if no in-sync replica is running
//	reassign orders-0 102,103   moves the replicas; "reassign orders-0 cancel" cancels the move
//	records delete orders-0 5   deletes the records before an offset; "latest" is the high watermark
//
//	topic create orders partitions=3 replication=1 retention.ms=60000
//	topic create logs replication=3 min.insync.replicas=2   or place them manually: replicas=101:102,102:103
//	topic delete orders
//	topic partitions orders 6
//	topic config orders retention.ms=60000    an empty value restores the default
//
//	send orders "a value" key=truck-7 partition=1     sends one record through the console's producer
//	send orders key=truck-7 value=null                sends a tombstone
//	send orders "a value" timestamp=-7d               sets CreateTime: a time before now, a date as in
//	                            timestamp=2026-12-01T09:30, or Unix milliseconds
//
//	producer add p1 topic=orders rate=5/s keys=truck-1..truck-6 value="ride {n}" acks=all
//	producer set p1 rate=20/s   keys are chosen at random (seeded); keys=null sends null keys
//	producer set p1 keys=truck-*   uses keys for every partition in turn, for any number of partitions
//	producer pause p1
//	producer resume p1
//	producer remove p1
//	producer crash p1           unsent records are lost; an open transaction stays open
//	producer freeze p1          suspends the process until "producer thaw p1"; it may return as a zombie
//	producer thaw p1
//	producer send p1 "a value" key=truck-7      sends one record through p1
//	producer begin p1           begins a transaction; p1 needs a transactional.id. With transaction=10,
//	                            the producer runs its own transactions of ten records each
//	producer commit p1
//	producer abort p1
//
//	consumer add c1 group=billing topics=orders process=200ms commit=auto session.timeout.ms=6000
//	consumer add c2 group=audit topics=orders.*    a pattern, which must match the whole topic name. Also:
//	                            sink=plain or sink=idempotent: each record has an effect outside the cluster
//	                            group.protocol=consumer: uses the protocol of KIP-848
//	                            output=jobs processing.guarantee=exactly_once: writes one output record for
//	                            each input record, in transactions; crash.at=written: crashes once at that step
//	                            threads=4 threads.order=record threads.commit=highest process.spread=200:
//	                            processes in several threads, out of order, with unsafe commits
//	                            fail.key=truck-7 or fail.every=10: selects records that fail; fail.times=3: each
//	                            fails only three times; on.error=retry, skip or crash: the reaction to a failure;
//	                            on.error.topic=orders-dead: the topic for failed records
//	                            deploy.every=2m: kills and replaces the process at this interval;
//	                            with deploy.close=true the old process leaves the group first
//	consumer add c3 group=billing assign=orders-0,orders-1     uses assign(): reads these partitions even if
//	                            others own them, and commits for the group without joining it
//	consumer leave c1           close(): leaves the group
//	consumer crash c1           stops without leaving the group
//	consumer restart c1         starts a new process with the same settings
//	consumer freeze c1          suspends the process; its session times out
//	consumer thaw c1
//	consumer stop c1            stops polling; heartbeats continue
//	consumer poll c1            polls again
//	consumer commit c1
//	consumer seek c1 orders-0 5
//	consumer pause c1 orders-0
//	consumer resume c1 orders-0
//	consumer set c1 process=2s  takes effect at once. A Kafka setting restarts the consumer, as in
//	                            "consumer set c1 session.timeout.ms=10s". An empty value restores the default
//	consumer remove c1          leaves the group and disappears from the stage
//
//	group delete billing
//	group reset billing orders-0 5      like kafka-consumer-groups --reset-offsets; also earliest, latest,
//	                            time=12s (the first record at or after that time) or shift=-5
//	group forget billing orders-0       deletes the committed offset
//	group config crew share.auto.offset.reset=earliest   for a consumer or share group; it need not exist yet
//
//	member freeze billing kcat  the brokers stop answering a real Kafka client or a browser tab, named by
//	                            its client id, member id or group.instance.id
//	member thaw billing kcat
//
//	seat remove Hana            removes Hana's tab from its group in a live room, until she rejoins
//	seat rename Hana "Hana K"   renames a user in a live room; the user's tabs rejoin under the new name
//	seat mute Hana              rejects her records; "seat mute all" mutes all participants
//	seat unmute Hana
//	seat poll Hana              makes a tab that has stopped polling poll again
//	seat crash Hana             her consumer stops without leaving the group, until she restarts it
//	seat limit 3                the maximum number of seats for one participant's browser
//	seat topics orders,payments all current and future tabs read these topics
//	seat protocol consumer      sets group.protocol for all current and future tabs; current tabs rejoin
//
//	share add s1 group=crew topics=jobs process=200ms    adds a member of a share group.
//	                            acknowledge=release or reject applies to every record. With fail.key or
//	                            fail.every it releases failed records; with on.error=skip it rejects them
//	group config crew errors.deadletterqueue.topic.name=dlq.jobs     sets the group's dead letter topic
//
//	link latency=50ms           sets the one-way latency of all simulated clients
//	link cut c1 102 direction=out    cuts the link between a client and a broker, between two brokers
//	                            (link cut 101 102), or from one end to all others. direction=out cuts only
//	                            traffic from the first end, direction=in only traffic to it
//	link heal c1 102            "link heal" alone removes all cuts and faults
//	link drop p1 10%            drops packets between a client and all brokers, or one broker (p1 102 10%)
//	link drop c1 Heartbeat times=2      drops the next two such requests; with direction=in, their responses
//	link delay c1 OffsetCommit by=2s    delays the next such request
//	link drop p1 10% direction=in       drops only responses: the record is written, but p1 does not know
//	link duplicate p1 10%
//	link reorder p1 10%
//	link delay p1 10% by=500ms
//	link jitter p1 20ms         adds a random delay of up to 20 ms.
//	                            The link verbs and "producer freeze" also accept the client id of a real
//	                            Kafka client. A lost request or response then breaks its connection
//	skew p1 -5s                 sets a client's wall clock back or ahead, which shifts its timestamps
//
//	user c1 alice               sets a client's principal; the default is User:ANONYMOUS
//	acl allow alice Read topic:orders    also topic:ord*, group:billing, transactional-id:t1, cluster
//	acl deny alice Write topic:orders
//	acl remove alice Read topic:orders   removes the matching ACLs; "acl remove" alone removes all
//	quota p1 producer_byte_rate=1000     also consumer_byte_rate and user=; an empty value removes the quota
//
//	clear                       starts again with an empty world
//	play, pause, speed 2        only in a room that has its own clock
//	play for 6s                 runs the clock for 6 s and pauses; like advance, but the user can watch
//
//	advance 500ms               moves time forward
//	settle                      advances until only heartbeats are left (at most 10 minutes)
//	seek 12s                    moves forward or back to a time
//	step                        advances until the next thing happens; "step back" reverts that
//	undo                        reverts the last line that changed something, and continues without it
//	next                        advances to the next notable event; "next back" goes to the previous one
//	fork list                   lists the forks of the timeline; a change in the past creates a fork
//	fork go 2
//	fork forget                 discards the history: the timeline starts now
//	compare set acks=all        starts a second, parallel run whose lines use this setting instead
//	compare begin               starts a second run that is identical so far
//	compare fork 1              uses a fork as the second run
//	other broker crash 102      runs a line in the second run only; all other lines go to both runs
//	compare show                prints the results of both runs
//	compare end
//	show script                 prints a script that reproduces this run
//	show events                 prints all events so far as a tab-separated table, for export
//	trace on                    prints a sentence for each notable event, until "trace off"
//
//	show group billing          the show verbs print state, for users and for golden tests
//	show groups
//	show topic orders
//	show topics
//	show config orders
//	show records orders-0 5     at most 50 records, from the given offset or the log start offset
//	show consumer c1
//	show log c1                 the messages that the consumer's application would have logged
//	show producers
//	show brokers
//	show replicas orders
//	show broker 102             the settings that differ from the defaults
//	show transactions
//	show record orders-0 5      the full record and what happened to it
//	show ledger                 counts of sent, lost, skipped, duplicated and reordered records, with causes
//	show links                  cuts and faults
//	show acls
//	show quotas
//	show share jobs             records that a share group has in flight
//	why record orders-0 5       explains a record and what happened to it; also why member billing c1,
//	                            why hw orders-0, why place billing orders-0 (package why lists all questions)
//	digest                      prints a hash of all events
//	help consumer               prints an example of each verb
//
//	expect owner orders-0 c1 group=billing      or none; group= is needed only if the group is ambiguous
//	expect group billing state=Stable generation=2 members=3 protocol=range leader=c1 lag=0 type=Classic
//	expect lag billing 3                        or: expect lag billing orders-0 3
//	expect committed billing orders-0 5         the next offset to read, or none
//	expect position c1 orders-0 5               the next offset that poll returns, or none
//	expect topic orders partitions=3 records=12
//	expect partition orders-0 start=0 end=12 hw=12
//	expect key orders truck-1 2                 the partition of the key's newest record, or none
//	expect records orders truck-1 2             the number of records with the key
//	expect processed billing orders-0 5 times=2
//	expect duplicates billing 2                 records processed again
//	expect lost billing 1                       records that were committed but not processed so far
//	expect skipped billing 1                    records not read so far, because the group started after them
//	expect revoked billing 3                    partitions given up in rebalances
//	expect dropped billing 1                    partitions lost without a chance to commit
//	expect order billing                        every consumer processed every partition in offset order
//	expect idle c4
//	expect state c2 crashed                     see expect.go for the states
//	expect sent p1 10                           records acknowledged
//	expect failed p1 0                          records that the producer gave up on
//	expect disorder billing 0                   records processed after a later record with the same key, in any partition
//	expect effects billing 10                   external effects of consumers with sink=plain or sink=idempotent
//	expect repeats billing 0                    effects that were repeated for the same record
//	expect leader orders-0 102                  or none
//	expect isr orders-0 101,102
//	expect eligible orders-0 103                the replicas that may lead when the ISR is empty
//	expect replicas orders-0 101,102,103
//	expect replica orders-0 102 leo=5 hw=5 state=follows diverged=none
//	expect broker 102 state=running fenced=false
//	expect controller 102
//	expect txn t1 state=Ongoing epoch=0 partitions=2
//	expect producer p1 IN_TRANSACTION           the producer's transaction state
//	expect custody orders-0 5 producer=p1 acked=true replicated=true aborted=false
//	expect ledger lost=0 duplicated=0 disordered=0      known totals over all logs and groups
//	expect ledger unknown=0                     records of tabs and Kafka clients whose outcome is unknown
//	expect alarm acks=1                         the setting that allowed the newest loss, duplicate or similar, or none
//	expect group billing members>=3 lag<=5 idle=0     any number accepts <= and >=, also in "expect lag billing <=5".
//	                            leader!=c1 means any other leader. idle counts members without a partition
//	goal "Three consumers share the partitions" group billing members=3 state=Stable
//	                            a sentence for the user and a condition as for expect. The goal is reached when
//	                            the condition changes from false to true; until then it reports what is
//	                            missing. Set goals after the setup lines
//	show goals
//	promise "No record is lost" ledger lost=0   like a goal, but the condition must stay true
//	well after 4m               how long promises must be kept until the service has recovered (default 30 s)
//	metric records-lag-max billing              records a Kafka metric over time. Other metrics:
//	                            for a group: records-consumed-rate, rebalance-total
//	                            for one topic or all: MessagesInPerSec
//	                            for a producer: record-send-rate, record-error-rate
//	                            for the cluster: UnderReplicatedPartitions, UnderMinIsrPartitionCount,
//	                            OfflinePartitionsCount
//	show metrics
//	expect metric records-lag-max billing <=100         the newest value, rounded; metrics are sampled every 5 s
//	expect wait billing <=5     how many seconds the group's oldest unprocessed record has been in the log
//	fails topic create orders                   requires the rest of the line to fail, and prints the error
//	fails TOPIC_ALREADY_EXISTS topic create orders      also requires this error code
//
// Commands of Kafka's tools can be typed unchanged, with their real flags, and print the same output as the real
// tools: kafka-topics, kafka-configs, kafka-consumer-groups, kafka-share-groups, kafka-groups,
// kafka-console-producer, kafka-console-consumer, kafka-console-share-consumer, kafka-leader-election,
// kafka-transactions and kcat. Package tools has the full list.
//
//	kafka-topics --describe --topic orders
//	echo 'k1:first' | kafka-console-producer --topic orders --property parse.key=true --property key.separator=:
package script
