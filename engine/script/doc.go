// Code generated from the table of meanings by "go test ./engine/script -run Doc -rewrite". DO NOT EDIT.

// Package script implements Partita's command language. Every user action is one line: buttons emit lines, and the
// console reads lines. Lessons, share links and golden tests are lists of lines.
//
// A line is a command, followed by words and then by settings of the form name=value.
// Double quotes enclose text with blanks. Inside them, a backslash escapes a quote or a backslash.
// Durations are written as 200ms, 2s, 1m or plain milliseconds. A partition is written as orders-0.
// A goal or a promise takes any condition of expect. A number accepts <= and >=, a name accepts !=, and none
// stands for no value.
//
// # Topics and records
//
//	topic create orders partitions=3 replication=1 retention.ms=60000
//	    The topic orders is created.
//	topic delete orders
//	    The topic orders is deleted with all its records.
//	topic partitions orders 6
//	    The topic orders grows to 6 partitions. Old records stay in place, but a key can now go to another partition.
//	topic config orders retention.ms=60000
//	    The settings of the topic orders change. An empty value restores the default.
//	send orders "a value" key=truck-7 partition=1
//	    One record is sent to orders.
//	send orders key=truck-7 value=null
//	    A tombstone is sent to orders. Compaction then deletes the key truck-7.
//	records delete orders-0 5
//	    The records of orders-0 before offset 5 are deleted. "latest" stands for the high watermark.
//
// # Producers
//
//	producer add p1 topic=orders rate=5/s keys=truck-1..truck-6 value="ride {n}" acks=all
//	    p1 starts, and keeps sending records to orders.
//	producer set p1 rate=20/s
//	    The settings of p1 change. A Kafka setting restarts the producer, and an empty value restores the default.
//	producer pause p1
//	    p1 makes no new records. Its process keeps running.
//	producer resume p1
//	    p1 makes records again after a pause.
//	producer remove p1
//	    p1 is shut down and disappears from the stage.
//	producer crash p1
//	    The process of p1 dies. Unsent records are lost, and an open transaction stays open.
//	producer freeze p1
//	    The process of p1 hangs until it is thawed. It can return as a zombie.
//	producer thaw p1
//	    The frozen process of p1 continues.
//	producer send p1 "a value" key=truck-7
//	    p1 sends one record to its topic.
//	producer begin p1
//	    p1 begins a transaction. The producer needs a transactional.id.
//	producer commit p1
//	    p1 commits its transaction. Consumers with read_committed can now read the records.
//	producer abort p1
//	    p1 aborts its transaction. Consumers with read_committed skip the records.
//
// # Consumers
//
//	consumer add c1 group=billing topics=orders process=200ms commit=auto session.timeout.ms=6000
//	    c1 starts, and reads orders as a member of the group billing.
//	consumer add c3 group=billing assign=orders-0,orders-1
//	    c3 starts, and reads orders-0,orders-1 even if other consumers do. It commits for the group billing without
//	    joining it.
//	share add s1 group=crew topics=jobs process=200ms max.poll.records=1
//	    s1 starts, and takes records of jobs as a member of the share group crew. Several members can read one
//	    partition.
//	consumer set c1 process=2s
//	    The settings of c1 change. Every setting but process restarts the consumer, and an empty value restores the
//	    default.
//	consumer leave c1
//	    c1 is shut down cleanly. It leaves its group, unless it is a static member.
//	consumer crash c1
//	    The process of c1 dies without leaving the group. Its partitions wait until its session times out.
//	consumer restart c1
//	    A new process of c1 starts with the same settings.
//	consumer restart c1 clean
//	    c1 is shut down cleanly, and a new process starts. A static member keeps its partitions without a rebalance.
//	consumer freeze c1
//	    The process of c1 hangs until it is thawed. It sends no heartbeats, so its session times out. With the word
//	    working, it first waits for a poll that returns records.
//	consumer thaw c1
//	    The frozen process of c1 continues.
//	consumer stop c1
//	    c1 stops polling, but keeps its partitions until max.poll.interval.ms has passed. To shut a consumer down,
//	    use consumer leave.
//	consumer poll c1
//	    c1 polls again after consumer stop.
//	consumer commit c1
//	    c1 commits its offsets now.
//	consumer commit c1 orders-0 5
//	    c1 commits orders-0 at offset 5. The next owner of the partition starts at that offset.
//	consumer seek c1 orders-0 5
//	    c1 continues to read orders-0 at offset 5.
//	consumer pause c1 orders-0
//	    c1 gets no records of orders-0, but keeps polling and keeps the partition.
//	consumer resume c1 orders-0
//	    c1 gets the records of orders-0 again.
//	consumer remove c1
//	    c1 is shut down and disappears from the stage.
//
// # Groups
//
//	group add billing
//	    One more consumer joins billing, with a free name and the settings of the others. A new group reads from the
//	    earliest offset.
//	group add billing Otter
//	    Otter joins billing, with the settings of the others.
//	group protocol billing cooperative
//	    The simulated consumers and tabs of billing restart with the protocol cooperative. Protocols: eager,
//	    cooperative, and consumer for KIP-848. With the name of a member at the end, only that member restarts.
//	group delete billing
//	    The group billing is deleted with its committed offsets. The group must have no members.
//	group reset billing orders-0 5
//	    The committed offset of billing in orders-0 is set to 5. "earliest" and "latest" work too. The group must
//	    have no members.
//	group reset billing orders-0 shift=-5
//	    The committed offset of billing in orders-0 is moved. The group must have no members.
//	group forget billing orders-0
//	    The committed offset of billing in orders-0 is deleted.
//	group config crew share.auto.offset.reset=earliest
//	    The settings of the group crew change. The group need not exist yet.
//	member freeze billing kcat
//	    The brokers stop answering a real client or a tab: in the group billing, the member kcat.
//	member thaw billing kcat
//	    The brokers answer kcat again.
//
// # Brokers and replicas
//
//	cluster brokers=3 racks=a,b,c
//	    The cluster gets its shape and its broker settings. This line must come before all topics and clients.
//	broker add rack=a
//	    A new, empty broker joins the cluster with the next id. It is not a controller, and no partition moves to it
//	    by itself.
//	broker crash 102
//	    The process of broker 102 dies. Its partitions wait until the controller notices.
//	broker crash 102 unsynced
//	    Broker 102 loses power. The data that it has not flushed to disk is lost.
//	broker stop 102
//	    Broker 102 shuts down cleanly. Other brokers take over its partitions first.
//	broker start 102
//	    Broker 102 starts again, and its replicas catch up.
//	broker pause 102
//	    The process of broker 102 hangs. Requests to it wait.
//	broker resume 102
//	    The paused process of broker 102 continues.
//	broker slow 102 200ms
//	    Broker 102 does everything 200ms later. 0 ends the delay.
//	broker disk-full 102
//	    The disk of broker 102 is full. The broker stops, and cannot start until the disk is free.
//	broker disk-free 102
//	    The disk of broker 102 has room again, so the broker can be started.
//	broker config 102 replica.lag.time.max.ms=10s
//	    The settings of broker 102 change. "all" selects all brokers.
//	elect preferred orders-0
//	    The first replica of orders-0 becomes its leader again, if that replica is in sync.
//	elect preferred
//	    The first replica of each partition becomes its leader again, if that replica is in sync.
//	elect unclean orders-0
//	    If orders-0 has no leader, any running replica becomes the leader. Records that this replica lacks are lost.
//	elect unclean
//	    Each partition without a leader gets any running replica as its leader. Records can be lost.
//	reassign orders-0 102,103
//	    The replicas of orders-0 move to the brokers 102,103.
//	reassign orders-0 cancel
//	    The move of orders-0 is cancelled.
//
// # Network and clocks
//
//	link latency=50ms
//	    Each request and each response of a simulated client travels for 50ms.
//	link cut c1 102 direction=out
//	    The network between c1 and broker 102 is cut.
//	link cut 101
//	    The network between 101 and all brokers is cut.
//	link heal c1 102
//	    The cut network of c1 works again.
//	link heal
//	    All cuts and faults of the network end.
//	link drop p1 10%
//	    The network loses 10% of the packets of p1. A broker's id before the percentage limits the fault to that
//	    broker.
//	link drop c1 Heartbeat times=2
//	    The network loses the next Heartbeat request of c1.
//	link duplicate p1 10%
//	    The network delivers 10% of the packets of p1 twice.
//	link reorder p1 10%
//	    The network delivers 10% of the packets of p1 out of order.
//	link delay p1 10% by=500ms
//	    The network delays 10% of the packets of p1.
//	link delay c1 OffsetCommit by=2s
//	    The network delays the next OffsetCommit request of c1.
//	link jitter p1 20ms
//	    Each packet of p1 gets a random delay of up to 20ms.
//	skew p1 -5s
//	    The wall clock of p1 is wrong by -5s, which shifts its timestamps.
//
// # Permissions and quotas
//
//	user c1 alice
//	    c1 logs in as alice. The default is User:ANONYMOUS.
//	acl allow alice Read topic:orders
//	    alice is allowed the operation Read on topic:orders. Other resources are topic:ord*, group:billing,
//	    transactional-id:t1 and cluster.
//	acl deny alice Read topic:orders
//	    alice is denied the operation Read on topic:orders, even if another ACL allows it.
//	acl remove alice Read topic:orders
//	    The matching ACLs are removed. An omitted word matches everything.
//	quota p1 producer_byte_rate=1000
//	    The brokers throttle a client or a user above a limit. An empty value removes the quota.
//
// # The picture
//
//	picture show=lag,hash hide=legend
//	    The picture shows or hides some of its parts. Without settings, it decides everything itself again.
//
// # Time
//
//	advance 500ms
//	    Time jumps ahead by 500ms. Everything that is due in between happens.
//	settle
//	    Time jumps ahead until only heartbeats are left, by at most 10 minutes.
//	settle owners
//	    Time jumps ahead until Kafka has noticed each failure, and all rebalances have ended. Producers can go on
//	    meanwhile.
//	settle traffic
//	    The records and requests that are on their way arrive, as at a caption.
//	play
//	    The clock runs.
//	play for 6s
//	    The clock runs for 6s and then pauses, so that the reader can watch.
//	pause
//	    The clock stops.
//	speed 2
//	    The clock runs at 2 times the real speed.
//	seek 12s
//	    The run moves forward or back to the time 12s.
//	step
//	    Time moves forward until the next thing happens.
//	step back
//	    Time moves back by one step.
//	next
//	    Time moves forward to the next notable event.
//	next back
//	    Time moves back to the previous notable event.
//	undo
//	    The run continues without the last line that changed something.
//	clear
//	    The run starts again with an empty cluster.
//	oncall on
//	    Turns the rules of a night on call on or off. They refuse every way back, such as clear and undo, and also
//	    why, what helps and changes to fail.*.
//	fork list
//	    Lists the forks of the run. A change in the past creates a fork.
//	fork go 2
//	    The run continues in fork 2.
//	fork forget
//	    The past is discarded: the timeline starts now.
//
// # Comparing two runs
//
//	compare set acks=all
//	    A second run starts beside the first. Its lines use these settings instead.
//	compare begin
//	    A second run starts beside the first, and is identical so far.
//	compare fork 1
//	    Fork 1 becomes the second run.
//	other broker crash 102
//	    Only the second run gets this line.
//	compare show
//	    Prints the results of both runs.
//	compare end
//	    The second run ends.
//
// # Figures and goals
//
//	# title: Two consumers share three partitions
//	    The figure shows this title.
//	# view: brokers
//	    The figure shows this view: topic or brokers.
//	# start
//	    The lines above prepare the scene. The reader watches the lines below.
//	# caption: Heron has crashed.
//	    A step ends here. What is on its way arrives, the clock stops, and the reader reads this sentence. Without a
//	    sentence, Partita chooses one.
//	story go 2
//	    The run shows the picture of step 2, and pauses. Step 0 is the start.
//	story next
//	    The run plays the next step, and pauses.
//	story line 7
//	    The run shows the result of line 7 of its script, and pauses.
//	# button: "Send a ride" send orders hello
//	    The figure gets a button that runs a line. The label in quotes is optional.
//	# button: none
//	    The figure has no buttons.
//	# a note
//	    A comment does nothing.
//	goal "Three consumers share the partitions" group billing members=3 state=Stable
//	    The reader gets the goal "Three consumers share the partitions". It is reached when its condition changes
//	    from false to true.
//	promise "No record is lost" ledger lost=0
//	    The reader must keep the promise "No record is lost". Its condition must stay true.
//	well after 4m
//	    The service counts as recovered when the promises have held for 4m. The default is 30s.
//	metric records-lag-max billing
//	    The Kafka metric records-lag-max is sampled every 5 s. Name its group, topic or producer, unless it measures
//	    the whole cluster.
//
// # Looking
//
//	show topics
//	    Lists the topics.
//	show topic orders
//	    Prints the partitions of orders with their offsets.
//	show config orders
//	    Prints the settings of the topic orders.
//	show records orders-0 5
//	    Prints at most 50 records of orders-0, from the given offset or the log start offset.
//	show record orders-0 5
//	    Prints the record of orders-0 at offset 5, and what happened to it.
//	show groups
//	    Lists the groups.
//	show group billing
//	    Prints the members, committed offsets and lag of billing.
//	show rebalance billing
//	    Prints the newest rebalance of billing: its cause, its hand-overs and its requests.
//	show share jobs
//	    Prints the records that the share group jobs has in flight.
//	show consumer c1
//	    Prints the state and the positions of c1.
//	show log c1
//	    Prints the last 20 lines of the log of c1, in the words of the Java client.
//	show producers
//	    Lists the producers.
//	show transactions
//	    Lists the transactions.
//	show brokers
//	    Lists the brokers.
//	show broker 102
//	    Prints the settings of broker 102 that differ from the defaults.
//	show replicas orders
//	    Prints the replicas of each partition of orders.
//	show links
//	    Lists the cuts and faults of the network.
//	show acls
//	    Lists the ACLs.
//	show quotas
//	    Lists the quotas.
//	show ledger
//	    Counts the records that were sent, lost, skipped, duplicated or reordered, with the causes.
//	show goals
//	    Lists the goals, and what each goal still lacks.
//	show metrics
//	    Prints the newest value of each metric.
//	show events
//	    Prints all events so far as a tab-separated table.
//	show terminal 1
//	    Prints the programs of terminal 1 with their output.
//	show script
//	    Prints a script that reproduces this run.
//	why record orders-0 5
//	    Explains a state with its causes. Ask about a record, partition, topic, group, member, producer or broker.
//	what helps
//	    Tries remedies for the worst trouble on copies of the run, ten minutes ahead. A line in quotes is tried too.
//	terminal 1 ^C
//	    Types a text into a terminal. A console consumer or producer keeps running there. The text ^C ends it, and ^W
//	    closes the terminal.
//	trace on
//	    Turns a printed sentence for each notable event on or off.
//	digest
//	    Prints a hash of all events. Equal runs have equal hashes.
//	help consumer
//	    Explains a command, a setting or one of Kafka's tools.
//
// # Conditions for goals and tests
//
//	expect group billing state=Stable type=Classic generation=2 members>=3 protocol=range leader=c1 lag<=5 idle=0
//	    Checks the group billing.
//	expect owner orders-0 c1 group=billing
//	    Checks that the owner of orders-0 is c1.
//	expect lag billing orders-0 3
//	    Checks that the lag of billing in orders-0 is 3.
//	expect lag billing <=5
//	    Checks that the total lag of billing is <=5.
//	expect wait billing <=5
//	    Checks that the oldest unprocessed record of billing has waited <=5 seconds.
//	expect committed billing orders-0 5
//	    Checks that the committed offset of billing in orders-0 is 5.
//	expect position c1 orders-0 5
//	    Checks that the next offset that c1 reads in orders-0 is 5.
//	expect state c2 crashed
//	    Checks that c2 is crashed. States: running, frozen, crashed, left, starting, joining, syncing, stable,
//	    out-of-group, closing, fenced, failed.
//	expect idle c4
//	    Checks that c4 is a member without a partition.
//	expect processed billing orders-0 5 times=2
//	    Checks how often billing has processed the record of orders-0 at offset 5.
//	expect duplicates billing 2
//	    Checks that billing has processed 2 records again.
//	expect refetched billing 0
//	    Checks that billing has fetched 0 records again. This works for real clients too.
//	expect lost billing 2
//	    Checks that billing has committed 2 records without processing them.
//	expect skipped billing 2
//	    Checks that billing has not read 2 records because it started after them.
//	expect revoked billing 2
//	    Checks that the members of billing have given up 2 partitions in rebalances.
//	expect dropped billing 2
//	    Checks that the members of billing have lost 2 partitions without a chance to commit.
//	expect order billing
//	    Checks that billing has processed every partition in offset order.
//	expect disorder billing 2
//	    Checks that billing has processed 2 records after a later record with the same key.
//	expect effects billing 2
//	    Checks that the sinks of billing have had 2 effects outside the cluster.
//	expect repeats billing 2
//	    Checks that the sinks of billing have repeated 2 effects.
//	expect topic orders partitions=3 records=12
//	    Checks the topic orders.
//	expect partition orders-0 start=0 end=12 hw=12 lso=12 epoch=0
//	    Checks the partition orders-0.
//	expect key orders truck-1 2
//	    Checks that in orders, the newest record with the key truck-1 is in partition 2.
//	expect records orders truck-1 2
//	    Checks that in orders, the key truck-1 has 2 records.
//	expect custody orders-0 5 producer=p1 acked=true replicated=true
//	    Checks what happened to the record of orders-0 at offset 5.
//	expect sent p1 10
//	    Checks that p1 has got acknowledgements for 10 records.
//	expect failed p1 0
//	    Checks that p1 has given up on 0 records.
//	expect producer p1 IN_TRANSACTION
//	    Checks that the transaction state of p1 is IN_TRANSACTION.
//	expect txn t1 state=Ongoing epoch=0 partitions=2
//	    Checks the transaction t1 at its coordinator.
//	expect leader orders-0 102
//	    Checks that the leader of orders-0 is 102.
//	expect isr orders-0 101,102
//	    Checks that the in-sync replicas of orders-0 are 101,102.
//	expect eligible orders-0 103
//	    Checks that the eligible leader replicas of orders-0 are 103.
//	expect replicas orders-0 101,102,103
//	    Checks that the replicas of orders-0 are 101,102,103.
//	expect replica orders-0 102 leo=5 hw=5 state=follows diverged=none
//	    Checks the replica of orders-0 on broker 102.
//	expect broker 102 state=running fenced=false rack=b
//	    Checks broker 102.
//	expect controller 102
//	    Checks that the controller is 102.
//	expect access alice Read topic:orders denied
//	    Checks whether the user or client alice has the right Read on topic:orders: allowed or denied.
//	expect last-duplicate billing >=60
//	    Checks that billing last processed a record again >=60 seconds ago.
//	expect ledger lost=0 duplicated=0 disordered=0
//	    Checks the totals of all logs and groups.
//	expect fired
//	    Checks that each fault for a request, and each network fault of a real client, has happened at least once.
//	expect alarm acks=1
//	    Checks which setting allowed the newest loss or duplicate.
//	expect metric records-lag-max billing <=100
//	    Checks that the newest value of the metric records-lag-max is <=100.
//	fails topic create orders
//	    The rest of the line must fail, and its error is printed. An error code after "fails" requires that error.
//
// # Seats in a live room
//
//	room start
//	    The room begins again with a new cluster, one producer and three consumers. Open tabs join again, and the
//	    ACLs stay.
//	room open
//	    If nobody uses the room, it gets one producer and three consumers. Otherwise nothing happens.
//	seat remove Hana
//	    The tab of Hana leaves its group until its user joins again.
//	seat rename Hana "Hana K"
//	    Hana is called Hana K from now on.
//	seat mute Hana
//	    The records of Hana are refused. "all" mutes all participants.
//	seat unmute Hana
//	    Hana can send records again.
//	seat poll Hana
//	    The tab of Hana polls again.
//	seat crash Hana
//	    The consumer of Hana stops without leaving the group.
//	seat close Hana
//	    The consumer of Hana commits and leaves its group. The tab stays open.
//	seat restart Hana
//	    The consumer of Hana is shut down cleanly, and a new consumer starts in the tab.
//	seat freeze Hana
//	    The consumer of Hana hangs as soon as a poll has returned records. Use member thaw to let it go on.
//	seat set Hana process=2s group.instance.id=Hana
//	    The settings of Hana change. Every setting but process restarts the consumer, and an empty value restores the
//	    default.
//	seat limit 3
//	    The browser of one participant can have at most 3 seats.
//	seat topics orders,payments
//	    All current and future tabs read orders,payments.
//	class open all
//	    A presenter leads a class through lessons. "class list" names the lessons, and "class next" goes on.
//
// # Kafka's tools, with their real flags
//
//	kafka-topics --help
//	    creates, changes, describes and deletes topics
//	kafka-configs --help
//	    describes and changes settings of topics and brokers
//	kafka-consumer-groups --help
//	    lists and describes groups, and resets their offsets
//	kafka-share-groups --help
//	    lists and describes share groups, and resets their offsets
//	kafka-groups --help
//	    lists groups of all types
//	kafka-console-producer --help
//	    writes each line of its input as a record
//	kafka-console-consumer --help
//	    prints the records of a topic
//	kafka-console-share-consumer --help
//	    prints records as a member of a share group
//	kafka-leader-election --help
//	    elects partition leaders
//	kafka-transactions --help
//	    lists and describes transactions, finds those that hang, and ends one
//	kafka-get-offsets --help
//	    prints the first or last offsets of partitions
//	kafka-log-dirs --help
//	    prints the size of each partition on each broker
//	kafka-features --help
//	    describe prints the feature levels of the cluster
//	kafka-metadata-quorum --help
//	    describe prints the active controller (--status) or its followers (--replication)
//	kafka-acls --help
//	    adds, removes and lists access rules
//	kafka-delete-records --help
//	    deletes records up to an offset
//	kafka-reassign-partitions --help
//	    moves partitions to other brokers
//	kafka-cluster --help
//	    describes the cluster with cluster-id, list-endpoints or api-versions
//	kafka-broker-api-versions --help
//	    prints the APIs and versions of each broker
//	kafka-dump-log --help
//	    prints the record batches in a log segment
//	kafka-producer-perf-test --help
//	    sends many records, and measures throughput and latency
//	kafka-consumer-perf-test --help
//	    reads many records, and measures throughput
//	kcat --help
//	    -P writes records, -C prints them, -L lists topics
//
// # Settings: A new topic
//
//	partitions
//	    The number of partitions.
//	replication
//	    How many brokers hold each partition.
//	replicas
//	    The brokers of each partition, as in 101:102,102:103. The first broker leads.
//
// # Settings: One record
//
//	key
//	    The key. Records with the same key go to the same partition.
//	value
//	    value=null sends a tombstone.
//	partition
//	    The partition, whatever the key is.
//	timestamp
//	    The record's time: -7d, 2026-12-01T09:30 or Unix milliseconds.
//
// # Settings: The picture
//
//	show hide
//	    A list of parts: producers, hash, commits, fetched, lag, keys, heartbeats, requests, coordinator, ribbon,
//	    segments, effects, legend.
//	key
//	    The records with this key get an outline.
//	group
//	    The boxes have the colours of this group's consumers.
//	boxes
//	    large shows key and value, also where the boxes get very little room. auto lets the space decide.
//
// # Settings: The program around a producer
//
//	topic
//	    The topic that gets the records.
//	rate
//	    Records per second, as in 5/s.
//	keys
//	    The keys, drawn at random from a,b,c or truck-1..truck-6. truck-* serves all partitions in turn, and null
//	    sends no key.
//	value
//	    The value of each record. {n} stands for a running number.
//	values
//	    The values, drawn at random from a list such as tea,pie,egg.
//	transaction
//	    The number of records in each transaction. The producer needs a transactional.id.
//
// # Settings: The program around a consumer
//
//	group
//	    The consumer's group. Its members share the partitions.
//	topics
//	    The topics to read: a list, or a pattern such as orders.* that matches whole names.
//	assign
//	    The partitions to read, without joining the group.
//	process
//	    How long your program works on a record.
//	commit
//	    When your program commits: auto, before or after it processes the records, or none.
//	on.assigned
//	    How long your program needs to take one partition. Meanwhile it processes no records.
//	on.revoked
//	    How long your program needs to give up one partition. Meanwhile it processes no records.
//	sink
//	    Each record has an effect outside the cluster. plain repeats the effect for a repeated record, and idempotent
//	    does not.
//	host
//	    The host that group descriptions show.
//	fail.key
//	    Records with this key make your program fail.
//	fail.every
//	    Every n-th record makes your program fail.
//	fail.times
//	    How often a record fails before it succeeds. With 0 it always fails.
//	on.error
//	    How your program reacts to a failed record: retry after a pause, skip the record, or crash.
//	on.error.backoff.ms
//	    The pause before a failed record is tried again.
//	on.error.topic
//	    Your program writes a failed record to this dead letter topic, and continues.
//	on.error.copy
//	    Whether a dead letter has the whole record, or only its location.
//	threads
//	    How many records your program works on at the same time.
//	threads.order
//	    partition: the records of a partition are processed in order. record: any free thread takes the next record.
//	threads.commit
//	    lowest commits up to the first unfinished record. highest commits past it, which can lose records.
//	process.spread
//	    The longest random extra time for a record in a thread, in ms.
//	output
//	    Your program writes one record to this topic for each record that it reads.
//	processing.guarantee
//	    exactly_once writes the output and the offsets in one transaction.
//	transactional.id transaction.timeout.ms
//	    This setting goes to the producer that writes the output.
//	crash.at
//	    Your program crashes once at this step: polled, processed, written, offsets, committing or committed.
//	deploy.every
//	    The process is replaced at this interval.
//	deploy.close
//	    Whether a replaced process leaves its group first. Otherwise it is killed.
//	share
//	    Whether the consumer is a member of a share group.
//	acknowledge
//	    The answer of a share consumer to each record: accept, release or reject. lose sends no answer.
//
// # Settings: Moving a committed offset
//
//	time
//	    Moves to the first record at or after this time of the run.
//	shift
//	    Moves by this number of offsets. A negative number moves back.
//
// # Settings: A new cluster
//
//	brokers
//	    The number of brokers, at most 9. Their ids begin with 101.
//	controllers
//	    The number of controllers on machines of their own, at most 5. They never fail. With 0, the brokers are the
//	    controllers.
//	racks
//	    The racks of the brokers, in order.
//	latency
//	    How long a request or a response travels between two brokers.
//	date
//	    The date at the start in UTC, as in 2026-12-18T09:30. The default is 2026-01-01.
//
// # Settings: A new broker
//
//	rack
//	    The rack of the broker.
//
// # Settings: Network faults
//
//	latency
//	    How long a request or a response travels between a client and a broker.
//	direction
//	    out affects only the traffic from the first name, such as requests. in affects only the traffic to it.
//	times
//	    How many of the next such requests are affected.
//	by
//	    The length of the delay. The default is 500ms.
//
// # Settings: ACLs and quotas
//
//	host
//	    The client host to which the ACL applies.
//	user
//	    The user to which the quota applies.
//	producer_byte_rate
//	    The bytes per second that a client can write to one broker.
//	consumer_byte_rate
//	    The bytes per second that a client can read from one broker.
//	request_percentage
//	    The share of a broker thread's time that a client can use.
//
// # Settings: Waiting for a condition
//
//	within
//	    How long the line waits for its condition, at most 10m. Time passes until the condition holds.
//
// # Settings: Conditions on a group
//
//	state
//	    The group's state, such as Stable or Empty.
//	type
//	    The kind of group: Classic, Consumer or Share.
//	generation
//	    The generation, which grows with each rebalance.
//	members
//	    The number of members.
//	idle
//	    The number of members without a partition.
//	protocol
//	    The assignor that the group uses.
//	leader
//	    The group leader.
//	lag
//	    The number of records behind the committed offsets.
//	group
//	    The group, if several groups read the partition.
//	times
//	    How often the record was processed.
//
// # Settings: Conditions on logs and brokers
//
//	partitions
//	    The number of partitions.
//	records
//	    The number of offsets in all logs of the topic.
//	start
//	    The log start offset.
//	end leo
//	    The log end offset.
//	hw
//	    The high watermark: consumers read only below it.
//	lso
//	    The last stable offset: read_committed reads only below it.
//	epoch
//	    The leader epoch of a partition, or the producer epoch of a transaction.
//	state
//	    A replica is leads, follows, catches-up, added or offline. A broker is running, stopping, down or paused. A
//	    transaction has Kafka's states.
//	diverged
//	    The offset from which the replica differs from its leader, or none.
//	fenced
//	    Whether the controller has fenced the broker.
//	rack
//	    The broker's rack.
//
// # Settings: Conditions on one record
//
//	producer
//	    The producer of the record.
//	acked
//	    Whether the producer got an acknowledgement.
//	replicated
//	    Whether the record is replicated.
//	aborted
//	    Whether the record's transaction was aborted.
//	copy
//	    Whether the record is a duplicate of an earlier record.
//	late
//	    Whether the record was written after a record that was sent later.
//
// # Settings: Conditions on all records
//
//	sent
//	    The number of records sent.
//	acked
//	    The number of records acknowledged.
//	failed
//	    The number of records that producers gave up on.
//	appended
//	    The number of records written to logs.
//	lost
//	    The number of records lost.
//	skipped
//	    The number of records skipped.
//	duplicated
//	    The number of records written or processed twice.
//	disordered
//	    The number of records out of order.
//	unknown
//	    The number of records of tabs and real clients whose outcome is unknown.
//
// # Settings: Kafka's producer settings
//
//	acks
//	    How many replicas must have a record before it counts as sent: 0, 1, or all that are in sync.
//	batch.size
//	    The maximum size of a batch, in bytes.
//	buffer.memory
//	    The bytes of unsent records that the producer can hold.
//	compression.type
//	    The codec of the batches. Simulated producers accept only none.
//	delivery.timeout.ms
//	    After this long, the producer gives up on a record that is not acknowledged.
//	enable.idempotence
//	    Numbers each batch, so that a retry is not written a second time.
//	linger.ms
//	    How long a batch waits for more records before it is sent.
//	max.in.flight.requests.per.connection
//	    How many requests can wait for one broker. Above 1, retries without idempotence can reorder records.
//	max.request.size
//	    The maximum size of a request, and so of a record, in bytes.
//	partitioner.class
//	    The rule that picks a partition. The default hashes the key, and fills one partition at a time with records
//	    without a key.
//	partitioner.ignore.keys
//	    Whether the partition is picked without regard to the key.
//	retries
//	    How often a failed send is tried again.
//	transaction.timeout.ms
//	    After this long, the broker aborts an open transaction.
//	transactional.id
//	    The name under which a producer writes transactions. A new producer with this name fences the old one.
//
// # Settings: Kafka's consumer settings
//
//	allow.auto.create.topics
//	    Whether subscribing to a missing topic can create the topic.
//	auto.commit.interval.ms
//	    How often the consumer commits automatically.
//	auto.offset.reset
//	    Where a consumer starts if its group has no committed offset, or if that offset is deleted: at the oldest
//	    record, or at the end.
//	client.rack
//	    The consumer's rack, which lets it read from a replica in the same rack.
//	enable.auto.commit
//	    The consumer commits automatically, from time to time.
//	fetch.max.bytes
//	    The maximum size of a fetch response, in bytes.
//	fetch.max.wait.ms
//	    How long a broker holds a fetch that has too few bytes.
//	fetch.min.bytes
//	    The bytes that a broker collects before it answers a fetch.
//	group.id
//	    The consumer's group. A script sets it with group=.
//	group.instance.id
//	    A fixed name for a member, which can then be away for a short time and keep its partitions.
//	group.protocol
//	    classic: a member assigns the partitions, and all members wait for it. consumer: a broker assigns them
//	    (KIP-848).
//	group.remote.assignor
//	    The broker's assignor for group.protocol=consumer: uniform or range.
//	heartbeat.interval.ms
//	    How often a member says that it is alive.
//	isolation.level
//	    read_committed waits for open transactions, and skips aborted ones.
//	max.partition.fetch.bytes
//	    The maximum bytes of one partition in a fetch response.
//	max.poll.interval.ms
//	    A consumer that does not poll within this time leaves its group.
//	max.poll.records
//	    The maximum number of records that one poll returns.
//	partition.assignment.strategy
//	    How the partitions are shared. All members need one strategy in common.
//	session.timeout.ms
//	    After this long without a heartbeat, a member is out of its group.
//	share.acknowledgement.mode
//	    implicit: the next poll accepts all records. explicit: your program answers for each record.
//
// # Settings: Kafka's settings for all clients
//
//	client.id
//	    The client's name. A script gives it after the word add.
//	metadata.max.age.ms
//	    How often a client refreshes its list of partitions and brokers.
//	request.timeout.ms
//	    How long a response can take before the request is tried again.
//	retry.backoff.ms
//	    The pause before a failed request is tried again.
//
// # Settings: Kafka's topic settings, and their defaults on the brokers
//
//	cleanup.policy log.cleanup.policy
//	    delete removes records by age and size. compact keeps the newest record of each key.
//	retention.ms log.retention.ms
//	    A segment is deleted when its newest record is older than this.
//	retention.bytes log.retention.bytes
//	    The oldest segments are deleted when a partition has more bytes.
//	min.insync.replicas
//	    With acks=all, at least this many replicas must be in sync, or writes are refused.
//	unclean.leader.election.enable
//	    A replica that lacks records can lead if no other can. The missing records are lost.
//	segment.bytes log.segment.bytes
//	    A new segment begins at this size.
//	internal.segment.bytes
//	    Replaces segment.bytes, and allows segments that are small enough to watch.
//	segment.ms log.roll.ms
//	    A new segment begins at this age.
//	segment.jitter.ms log.roll.jitter.ms
//	    The longest random time by which a new segment begins earlier.
//	segment.index.bytes log.index.size.max.bytes
//	    A new segment begins when the index has this size.
//	index.interval.bytes log.index.interval.bytes
//	    The bytes between two entries of the index.
//	delete.retention.ms log.cleaner.delete.retention.ms
//	    How long compaction keeps a tombstone.
//	min.cleanable.dirty.ratio log.cleaner.min.cleanable.ratio
//	    Compaction begins when this share of the log is not compacted yet.
//	min.compaction.lag.ms log.cleaner.min.compaction.lag.ms
//	    Compaction leaves younger records alone.
//	max.compaction.lag.ms log.cleaner.max.compaction.lag.ms
//	    After this long, a record is due for compaction.
//	max.message.bytes message.max.bytes
//	    The broker refuses a larger batch.
//	max.decompressed.message.bytes
//	    The size limit after decompression. Only the default is accepted here.
//	message.timestamp.type log.message.timestamp.type
//	    CreateTime keeps the producer's timestamp. LogAppendTime uses the broker's clock.
//	message.timestamp.after.max.ms log.message.timestamp.after.max.ms
//	    The broker refuses a timestamp that is further in the future.
//	message.timestamp.before.max.ms log.message.timestamp.before.max.ms
//	    The broker refuses a timestamp that is further in the past.
//	flush.messages log.flush.interval.messages
//	    The log is flushed to disk after this many records.
//	flush.ms log.flush.interval.ms
//	    The log is flushed to disk after this long.
//	errors.deadletterqueue.group.enable
//	    Whether share groups can write dead letters to this topic.
//	compression.type compression.gzip.level compression.lz4.level compression.zstd.level
//	    How the broker compresses batches. The setting has no effect here.
//	file.delete.delay.ms log.segment.delete.delay.ms preallocate log.preallocate
//	    How the broker handles files. The setting has no effect here.
//
// # Settings: Kafka's group settings, and their defaults on the brokers
//
//	consumer.session.timeout.ms group.consumer.session.timeout.ms share.session.timeout.ms
//	group.share.session.timeout.ms
//	    After this long without a heartbeat, a member is out of its group.
//	consumer.heartbeat.interval.ms group.consumer.heartbeat.interval.ms share.heartbeat.interval.ms
//	group.share.heartbeat.interval.ms
//	    How often a member says that it is alive.
//	consumer.assignment.interval.ms group.consumer.assignment.interval.ms share.assignment.interval.ms
//	group.share.assignment.interval.ms
//	    The shortest time between two assignments of a group.
//	share.auto.offset.reset
//	    Where a share group starts: at the oldest record, or at the end.
//	share.isolation.level
//	    read_committed waits for open transactions, and skips aborted ones.
//	share.delivery.count.limit group.share.delivery.count.limit
//	    A share group gives up on a record after this many deliveries.
//	share.record.lock.duration.ms group.share.record.lock.duration.ms
//	    How long a member can hold a record before it is delivered again.
//	share.partition.max.record.locks group.share.partition.max.record.locks
//	    How many records of a partition can be in flight.
//	share.renew.acknowledge.enable
//	    Whether a member can extend its lock on a record.
//	errors.deadletterqueue.topic.name
//	    The topic that gets the records that a share group gives up on.
//	errors.deadletterqueue.copy.record.enable
//	    Whether a dead letter has the whole record, or only its location.
//
// # Settings: Kafka's broker settings
//
//	auto.create.topics.enable
//	    Whether a client's request for a missing topic creates the topic.
//	num.partitions
//	    The default number of partitions of a new topic.
//	default.replication.factor
//	    The default number of replicas of a new topic.
//	log.retention.hours log.retention.minutes log.roll.hours log.roll.jitter.hours
//	    The same as the setting in milliseconds, in a longer unit.
//	log.retention.check.interval.ms
//	    How often the broker looks for segments to delete.
//	log.cleaner.backoff.ms
//	    How often the broker looks for logs to compact.
//	replica.lag.time.max.ms
//	    A follower that has not caught up for this long leaves the ISR.
//	replica.fetch.wait.max.ms
//	    How long a leader holds a follower's fetch that finds no records.
//	replica.fetch.backoff.ms
//	    A follower's pause after a failed fetch.
//	replica.fetch.max.bytes
//	    The maximum bytes of one partition in a follower's fetch.
//	replica.selector.class
//	    With RackAwareReplicaSelector, a consumer reads from a replica in its rack.
//	broker.heartbeat.interval.ms
//	    How often a broker tells the controller that it is alive.
//	broker.session.timeout.ms
//	    After this long without a heartbeat, the controller fences a broker.
//	controller.quorum.fetch.timeout.ms
//	    After this long without an active controller, a new controller is elected.
//	auto.leader.rebalance.enable
//	    Whether leadership returns to the preferred replicas automatically.
//	leader.imbalance.check.interval.seconds
//	    How often leadership returns to the preferred replicas.
//	group.initial.rebalance.delay.ms
//	    How long an empty classic group waits for more members before its first rebalance.
//	group.min.session.timeout.ms group.max.session.timeout.ms
//	    A bound for the session.timeout.ms of members.
//	group.consumer.min.session.timeout.ms group.consumer.max.session.timeout.ms
//	group.share.min.session.timeout.ms group.share.max.session.timeout.ms
//	    A bound for the brokers' setting of this name, and for the value of each group.
//	group.consumer.min.heartbeat.interval.ms group.consumer.max.heartbeat.interval.ms
//	group.share.min.heartbeat.interval.ms group.share.max.heartbeat.interval.ms
//	    A bound for the brokers' setting of this name, and for the value of each group.
//	group.consumer.min.assignment.interval.ms group.consumer.max.assignment.interval.ms
//	group.share.min.assignment.interval.ms group.share.max.assignment.interval.ms
//	    A bound for the brokers' setting of this name, and for the value of each group.
//	group.share.min.delivery.count.limit group.share.max.delivery.count.limit
//	group.share.min.partition.max.record.locks group.share.max.partition.max.record.locks
//	group.share.min.record.lock.duration.ms group.share.max.record.lock.duration.ms
//	    A bound for the brokers' setting of this name, and for the value of each group.
//	group.max.size group.consumer.max.size group.share.max.size
//	    The maximum number of members of a group.
//	group.consumer.migration.policy
//	    The directions in which a running group can change between the classic and the consumer protocol.
//	offset.metadata.max.bytes
//	    The maximum size of the text that is committed with an offset.
//	offsets.retention.minutes
//	    How long the committed offsets of an empty group are kept.
//	offsets.retention.check.interval.ms
//	    How often expired offsets are deleted.
//	offsets.topic.num.partitions transaction.state.log.num.partitions share.coordinator.state.topic.num.partitions
//	    The number of partitions of a coordinator's internal topic.
//	offsets.topic.replication.factor transaction.state.log.replication.factor
//	share.coordinator.state.topic.replication.factor
//	    The number of replicas of a coordinator's internal topic. With fewer brokers, the coordinator never starts.
//	    If unset, it is at most the number of brokers.
//	transaction.state.log.min.isr share.coordinator.state.topic.min.isr
//	    The min.insync.replicas of a coordinator's internal topic.
//	offsets.topic.segment.bytes transaction.state.log.segment.bytes share.coordinator.state.topic.segment.bytes
//	    The segment size of a coordinator's internal topic.
//	errors.deadletterqueue.auto.create.topics.enable
//	    Whether a missing dead letter topic is created.
//	errors.deadletterqueue.topic.name.prefix
//	    The name of a dead letter topic must begin with this text.
//	producer.id.expiration.ms
//	    How long a partition remembers a producer that sends nothing.
//	producer.id.expiration.check.interval.ms
//	    How often expired producer ids are deleted.
//	transactional.id.expiration.ms
//	    How long the coordinator remembers an unused transactional.id.
//	transaction.remove.expired.transaction.cleanup.interval.ms
//	    How often expired transactional ids are deleted.
//	transaction.max.timeout.ms
//	    The highest transaction.timeout.ms that a producer can ask for.
//	transaction.partition.verification.enable
//	    Whether a leader checks that a transactional batch belongs to an open transaction.
//	authorizer.class.name
//	    With StandardAuthorizer, the brokers enforce ACLs.
//	super.users
//	    The users that are allowed everything, separated by semicolons.
//	allow.everyone.if.no.acl.found
//	    Whether every user can use a resource without ACLs.
//	quota.window.num
//	    The number of windows over which a client's rate is measured.
//	quota.window.size.seconds
//	    The length of each window in which a client's rate is measured.
package script
