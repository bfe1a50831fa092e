package script_test

import (
	"slices"
	"strings"
	"testing"
)

// concepts maps each Kafka concept or failure case to the golden scripts in testdata that demonstrate it. Every
// golden script must be listed here, so that readers can find it by its topic.
var concepts = []struct{ concept, goldens string }{
	{"a topic that clients ask for is made: auto.create.topics.enable", "auto_create"},
	{"a topic has partitions, and offsets count up from 0 in each", "topics topic_again definitions new_partitions"},
	{"brokers hold partitions; replicas are placed on them, on different racks", "placement placement_down rack"},
	{"a producer chooses the partition: by the hash of the key", "keys key_order"},
	{"no key: the sticky partitioner spreads records", "null_keys"},
	{"order holds within a partition, for a key", "key_order idempotence reordering threads"},
	{"more partitions move keys elsewhere", "more_partitions idle_producer"},
	{"a second consumer needs a second partition", "second_partition"},
	{"a record is key, value, headers, timestamp: bytes", "show_record timestamps values"},
	{"reading does not destroy: several groups, each at its own offset", "two_groups committed"},
	{"a broker sees that records are fetched again; a fault that never fires is reported", "refetched"},
	{"a rebalance has a cause, and hands partitions over at the committed offsets", "rebalance_eager rebalance_cooperative rebalance_kip848"},
	{"a group shares partitions; each has one owner", "pattern first_join eager cooperative compare_assignors kip848 rebalance_listener"},
	{"members of one group subscribe to different topics", "two_subscriptions share_subscriptions"},
	{"a share consumer needs the right to read at each fetch", "share_rights"},
	{"a pattern matches the topics that the member is allowed to see", "pattern_rights"},
	{"KIP-848: the coordinator matches patterns at most every 10 s", "pattern_new_topic"},
	{"KIP-848: the migration policy decides whether the protocols mix", "migration_policy"},
	{"a broker serves one request of a connection at a time", "connection_order"},
	{"a consumer is closed while it joins", "closed_while_joining"},
	{"assignors give a member the partitions in its rack (KIP-881)", "rack_assignors rack_moves"},
	{"KIP-848: members vote for an assignor of the coordinator's", "assignor_votes"},
	{"more consumers than partitions: some are idle", "idle"},
	{"partitions chosen by hand, outside the group: assign()", "assign"},
	{"a consumer joins, leaves, crashes: rebalance", "group_full group_full_static first_join leave crash client_cut cut_off"},
	{"mistakes that cause no error: a mistyped group id, a start at latest, a deleted topic", "mistakes"},
	{"a healthy cluster surprises: why a record waits, and where it comes from", "why_healthy why_origin"},
	{"remedies are tried on copies of the run", "what_helps what_helps_brokers"},
	{"members need an assignor in common; who has none stops", "mended_settings"},
	{"a static member comes back and keeps its partitions", "static_member static_members second_thoughts leaves_at_once"},
	{"a slow application is taken out: max.poll.interval.ms", "slow_handler"},
	{"offsets are committed to __consumer_offsets, and kept", "committed commit_offset coordinator offset_expiry mails_again"},
	{"one record cannot be processed: a poison pill", "poison_pill poison_crash"},
	{"a dead letter topic, a retry topic, and what they do to the order", "dead_letter retry_topic"},
	{"where a new group starts: auto.offset.reset; seek", "offset_reset by_duration seek skipped"},
	{"what a coordinator writes counts when it is replicated", "committed_replicated offsets_topic_min_isr"},
	{"an internal topic needs a broker for each replica", "internal_topics"},
	{"at least once: commit after processing", "at_least_once late_commit output_at_least_once"},
	{"at most once: commit before processing", "at_most_once compare_commit"},
	{"exactly once inside the cluster", "exactly_once exactly_once_polled exactly_once_processed exactly_once_offsets exactly_once_committing exactly_once_committed"},
	{"exactly once outside: an idempotent consumer", "sink"},
	{"acks=0, acks=1, acks=all, min.insync.replicas", "acks_zero acks_zero_failover acks_one acks_all compare_acks"},
	{"high watermark: consumers read what is replicated, and lag ends there", "high_watermark lag"},
	{"ISR shrinks and grows", "isr slow_broker disk_full"},
	{"an empty ISR: who is eligible to lead, and who has to wait", "eligible_leaders last_leader"},
	{"leader epochs; truncation; a torn tail", "leader_epoch unclean_election truncated unsynced"},
	{"a broker fails, and clients recover by themselves", "broker_failover stale_metadata paused_broker"},
	{"the network breaks; one request, or the answer to it, is lost", "partition_network client_cut link_request lost_answers"},
	{"controlled shutdown against crash; preferred leaders", "shutdown"},
	{"the controller moves (KRaft; ZooKeeper before)", "controller"},
	{"a console producer and console consumers run side by side, as in tutorials", "terminals tutorials tools_end"},
	{"whoever runs a cluster looks after it with Kafka's tools", "tools_more share_tools tools_apart tools_shell tools_inspect tools_json"},
	{"partitions move to other brokers", "reassignment reassignment_kept"},
	{"a new broker starts empty", "broker_add"},
	{"a new replica copies everything before the old one goes", "slow_reassignment"},
	{"the group coordinator moves", "coordinator"},
	{"idempotence: no duplicates, no reordering", "idempotence reordering first_batches"},
	{"transactions: commit, abort, read_committed, the last stable offset", "transaction"},
	{"zombies are fenced; transactions time out", "zombie transaction_timeout late_transaction late_abort"},
	{"retention; OFFSET_OUT_OF_RANGE; deleting records", "retention delete_records small_segments streams_purge"},
	{"skipped records stop counting when the group processes them", "losses_heal"},
	{"a consumer that thaws after its session timeout repeats the next owner's work", "late_thaw"},
	{"compaction and tombstones", "compaction"},
	{"timestamps: CreateTime, LogAppendTime, clock skew, dates", "timestamps wrong_clock dates"},
	{"what one has done last can be undone", "undo"},
	{"a goal is reached when it holds after it did not", "goal goal_again goal_compacted goal_refused"},
	{"on call: what a service promises, and figures by their real names", "on_call deploys client_logs"},
	{"dedicated controllers keep their quorum when brokers fail", "controllers"},
	{"KIP-848, and the way there", "kip848 upgrade kip848_trouble"},
	{"dead letters of share groups: what is in them, and when there are none", "share_letter share_letter_lost share_letter_twice"},
	{"share groups: release, reject, lock timeout, limit of deliveries", "share_group share_release share_lock share_limit share_poison share_parts share_added share_trouble share_unsynced"},
	{"groups of all kinds share their names", "group_names"},
	{"several are missing at once", "several_in_trouble"},
	{"a setting is obeyed, refused, or named in a note", "settings_obeyed settings_without_effect"},
	{"access and quotas", "acl quota quota_fetch"},
	{"what Kafka's own tools show", "tools tools_asked show_events next"},
	{"a test waits for a condition: within=", "expect_within"},
	{"a goal says what is still missing", "expectations"},
	{"committed offsets are moved by hand: to an offset, by a number, to a time", "group_reset prepared_group set_back"},
	{"several threads on a partition", "threads threads_commit"},
}

func TestEveryConceptHasItsGolden(t *testing.T) {
	files, err := goldens.ReadDir("testdata")
	if err != nil {
		t.Fatal(err)
	}
	var there, named []string
	for _, f := range files {
		there = append(there, strings.TrimSuffix(f.Name(), ".txt"))
	}
	for _, c := range concepts {
		for name := range strings.FieldsSeq(c.goldens) {
			named = append(named, name)
			if !slices.Contains(there, name) {
				t.Errorf("the concept \"%s\" names the golden script %s, which does not exist: add it to testdata, or correct concepts in concepts_test.go", c.concept, name)
			}
		}
	}
	for _, name := range there {
		if !slices.Contains(named, name) {
			t.Errorf("the golden script %s belongs to no concept: add it to concepts in concepts_test.go", name)
		}
	}
}
