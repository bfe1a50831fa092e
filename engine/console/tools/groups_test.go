package tools_test

import "testing"

const (
	groups = "kafka-consumer-groups "
	// twoGroups adds two groups to fiveRecords. The group idle has no members. The group busy has read everything.
	twoGroups = fiveRecords + `
		group reset idle orders-0 2
		group reset idle orders-1 0
		consumer add c1 group=busy topics=orders auto.offset.reset=earliest group.protocol=classic
		advance 10s`
)

func TestGroupsDescribe(t *testing.T) {
	const offsets = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n"
	runCases(t, twoGroups, []toolCase{
		{name: "list", run: groups + "--list | sort", want: "busy\nidle"},
		{name: "list by state", run: groups + "--list --state stable", want: "GROUP STATE\nbusy Stable"},
		{name: "list by type", run: groups + "--list --type consumer", want: "GROUP TYPE"},
		{name: "an unknown state", run: groups + "--list --state asleep", err: "Invalid state list"},
		{name: "without members", run: groups + "--describe --group idle",
			want: "Consumer group 'idle' has no active members.\n" + offsets + "idle orders 0 2 5 3 - - -\nidle orders 1 0 0 0 - - -"},
		{name: "with a member", run: groups + "--describe --group busy", want: offsets + "busy orders 0 5 5 0 c1-* /* c1\nbusy orders 1 0 0 0 c1-* /* c1"},
		{name: "no commit has no lag", given: "consumer add c2 group=new topics=orders commit=none\nadvance 5s", run: groups + "--describe --group new",
			want: offsets + "new orders 0 - 5 - c2-* /* c2\nnew orders 1 - 0 - c2-* /* c2"},
		{name: "members", run: groups + "--describe --group busy --members", want: "GROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS\nbusy c1-* /* c1 2"},
		{name: "state", run: groups + "--describe --group busy --state", want: "GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS\nbusy *:* (101) range Stable 1"},
		{name: "a missing group", run: groups + "--describe --group nope", err: "nope"},
		{name: "two views", run: groups + "--describe --group busy --members --state", err: "at most one of these options"},
	})
}

func TestGroupsResetOffsets(t *testing.T) {
	const reset = groups + "--reset-offsets --group idle --topic orders:0 --execute "
	const header = "GROUP TOPIC PARTITION NEW-OFFSET\n"
	moves := func(name, given, option, offset string) toolCase {
		return toolCase{name: name, given: given, run: reset + option, want: header + "idle orders 0 " + offset,
			then: "expect committed idle orders-0 " + offset}
	}
	const trimmed, unchanged = "records delete orders-0 1", "expect committed idle orders-0 2"
	runCases(t, twoGroups, []toolCase{
		moves("earliest", trimmed, "--to-earliest", "1"),
		moves("latest", "", "--to-latest", "5"),
		moves("current", "", "--to-current", "2"),
		moves("an offset", "", "--to-offset 4", "4"),
		moves("forward", "", "--shift-by 2", "4"),
		moves("back", "", "--shift-by -2", "0"),
		moves("the time of a record", "", "--to-datetime 2026-01-01T09:00:03.000", "3"),
		moves("a time zone", "", "--to-datetime 2026-01-01T18:00:00.500+09:00", "1"),
		moves("a duration", "", "--by-duration PT11.5S", "4"),
		// An offset outside the log is moved to the nearest end of the log (KIP-122).
		{name: "above the end", run: reset + "--to-offset 6", then: "expect committed idle orders-0 5",
			want: "New offset (6) is higher than latest offset for topic partition orders-0. Value will be set to 5\n" + header + "idle orders 0 5"},
		{name: "below the start", given: trimmed, run: reset + "--shift-by -2", then: "expect committed idle orders-0 1",
			want: "New offset (0) is lower than earliest offset for topic partition orders-0. Value will be set to 1\n" + header + "idle orders 0 1"},
		{name: "a time after the last record", run: reset + "--to-datetime 2026-01-01T09:00:04.001", then: "expect committed idle orders-0 5",
			want: "Warn: Partition 0 from topic orders is empty. Falling back to latest known offset.\n" + header + "idle orders 0 5"},
		{name: "a dry run", run: groups + "--reset-offsets --group idle --all-topics --to-latest --dry-run",
			want: header + "idle orders 0 5\nidle orders 1 0", then: unchanged},
		{name: "export one group", run: groups + "--reset-offsets --group idle --topic orders:0 --to-latest --dry-run --export", want: "orders,0,5", then: unchanged},
		{name: "export all groups", given: "consumer leave c1\nadvance 1s", run: groups + "--reset-offsets --all-groups --topic orders:0 --to-earliest --dry-run --export",
			want: "busy,orders,0,0\nidle,orders,0,0"},
		{name: "an active group", run: groups + "--reset-offsets --group busy --topic orders --to-earliest --execute",
			err: "Assignments can only be reset if the group 'busy' is inactive, but the current state is Stable.", then: "expect committed busy orders-0 5"},
		{name: "two targets", run: reset + "--to-earliest --to-latest", err: "to-latest", then: unchanged},
		{name: "execute and dry run", run: reset + "--to-latest --dry-run", err: "dry-run", then: unchanged},
		{name: "no topic", run: groups + "--reset-offsets --group idle --to-latest --execute", err: "One of the reset scopes should be defined", then: unchanged},
	})
}

func TestGroupsDelete(t *testing.T) {
	runCases(t, twoGroups, []toolCase{
		{name: "an empty group", run: groups + "--delete --group idle", want: "Deletion of requested consumer groups ('idle') was successful.",
			then: "fails show group idle\nshow group busy"},
		{name: "an active group", run: groups + "--delete --group busy", err: "The group is not empty.", then: "expect group busy members=1"},
		{name: "a missing group", run: groups + "--delete --group nope", err: "The group id does not exist."},
		{name: "offsets", run: groups + "--delete-offsets --group idle --topic orders:0",
			want: "Request succeeded for deleting offsets from group idle.\nTOPIC PARTITION STATUS\norders 0 Successful",
			then: "expect committed idle orders-0 none\nexpect committed idle orders-1 0"},
		{name: "offsets of a subscribed topic", run: groups + "--delete-offsets --group busy --topic orders:0", err: "Encountered some partition-level error",
			want: "TOPIC PARTITION STATUS\norders 0 Error: Deleting offsets of a topic is forbidden while the consumer group is actively subscribed to it.",
			then: "expect committed busy orders-0 5"},
	})
}
