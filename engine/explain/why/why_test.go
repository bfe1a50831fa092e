package why_test

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/engine/console"
	"partita/engine/explain/why"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// world runs a script in a new world. It returns the world and a function that runs more script lines.
func world(t *testing.T, lines string) (*sim.World, func(lines string)) {
	t.Helper()
	w := sim.New(sim.Config{Seed: 1})
	r := &script.Runner{Console: console.New(), World: w}
	r.Record(1<<22, nil, nil)
	run := func(lines string) {
		t.Helper()
		for line := range strings.Lines(lines) {
			if _, err := r.Run(strings.TrimSpace(line)); err != nil {
				t.Fatalf("script line %s failed: %v", line, err)
			}
		}
	}
	run(lines)
	return w, run
}

func answerTo(t *testing.T, w *sim.World, thing string) string {
	t.Helper()
	answer, err := (&why.Asker{World: w}).Why(thing)
	if err != nil {
		t.Fatal(thing, err)
	}
	return why.Text(answer)
}

// inOrder fails the test unless text has lines that start with the given strings, in this order.
func inOrder(t *testing.T, text string, lines ...string) {
	t.Helper()
	rest := "\n" + text
	for _, line := range lines {
		i := strings.Index(rest, "\n"+line)
		if i < 0 {
			t.Errorf("line %q is missing or out of order in:\n%s", line, text)
			return
		}
		rest = rest[i+1:]
	}
}

const crash = `topic create orders partitions=3
producer add p1 topic=orders rate=5/s keys=truck-1..truck-6 value="ride {n}" acks=all
consumer add c1 group=billing topics=orders process=100ms session.timeout.ms=8s heartbeat.interval.ms=2s auto.offset.reset=earliest
consumer add c2 group=billing topics=orders process=100ms session.timeout.ms=8s heartbeat.interval.ms=2s auto.offset.reset=earliest
advance 12s
consumer crash c1
advance 10s`

func TestWhyReadTwice(t *testing.T) {
	w, _ := world(t, crash)
	text := answerTo(t, w, "record orders-0 21")
	inOrder(t, text,
		"orders-0, offset 21", "key: truck-1", "value: ride 56",
		`murmur2("truck-1") = -918409904`, "-918409904 & 0x7fffffff = 1229073744", "1229073744 % 3 partitions = 0",
		"setting partitioner.class=default (default default, producer p1)",
		"Where does it come from?", "at 0 ms › producer add p1 topic=orders",
		"billing processed it 2 times.",
		"Why was it read twice?", "This can happen with enable.auto.commit=true.",
		"setting auto.commit.interval.ms=5000 (default 5000, consumer c2)",
		"at 11205 ms c1 polls offsets 21 to 21 of orders-0.",
		"at 12000 ms › consumer crash c1", "at 12000 ms c1 crashes",
		"at 20000 ms No heartbeat from c1 within its session timeout", "at 20000 ms billing rebalances: c1 was removed.", "at 20000 ms Generation 2",
		"at 20000 ms c2 gets orders-0", "at 20000 ms orders-0 moves to c2, which starts again at offset 21.",
		"at 20505 ms c2 polls offsets 21 to", "at 20905 ms c2 processes orders-0 again, from offset 21 on")
	verdict := answerTo(t, w, "verdict duplicated orders-0 21 billing")
	inOrder(t, verdict, "Why was it read twice?", "at 12000 ms › consumer crash c1", "at 20905 ms c2 processes orders-0 again")
}

// TestRecordShowsItsBytes checks a record's fields, and that its bytes are labelled, bounded and masked.
func TestRecordShowsItsBytes(t *testing.T) {
	w, _ := world(t, "topic create orders partitions=1\nsend orders tea key=ann\nsend orders "+strings.Repeat("a", 100)+"\nadvance 1s")
	inOrder(t, answerTo(t, w, "record orders-0 0"), "offset: 0", "key: ann", "value: tea", "timestamp: CreateTime:", "headers: 0",
		"What are its bytes?", "length (12): 18\n", "attributes: 00\n", "key length (3): 06\n", "key: 61 6e 6e\n", "value: 74 65 61\n", "number of headers (0): 00\n")
	inOrder(t, answerTo(t, w, "record orders-0 1"), "key length (-1): 01\n", "value length (100): c8 01\n", "value: "+strings.Repeat("61 ", 32)+"…\n")
	w.Mask = func(batches []byte) []byte { return bytes.ReplaceAll(batches, []byte("tea"), []byte("***")) }
	inOrder(t, answerTo(t, w, "record orders-0 0"), "value: ***", "value: 2a 2a 2a\n")
}

// TestWhoTookOver checks that the answer about a crashed member first says which member took over its partitions,
// and when.
func TestWhoTookOver(t *testing.T) {
	w, run := world(t, strings.TrimSuffix(crash, "\nadvance 10s")+"\nadvance 1s")
	inOrder(t, answerTo(t, w, "member billing c1"), "member c1", "Who took over, and when?", "Nobody yet: the coordinator counts on c1 until its session runs out, in 7.0 s. Until then nobody reads orders-0, orders-1.")
	run("advance 9s")
	inOrder(t, answerTo(t, w, "member billing c1"), "member c1", "Who took over, and when?", "c2 took over orders-0, orders-1: 8.0 s after c1 had stopped.",
		"at 20000 ms orders-0 moves to c2, which starts again at offset 21.", "Why is it not in the group?")
	if text := answerTo(t, w, "member billing c2"); strings.Contains(text, "Who took over") {
		t.Errorf("the answer about c2 has a takeover section, although c2 is still running:\n%s", text)
	}
	run("consumer restart c1\nadvance 10s\nconsumer crash c1\nconsumer crash c2\nadvance 20s")
	inOrder(t, answerTo(t, w, "member billing c2"), "Who took over, and when?", "Nobody: billing has no other member.")
}

func TestWhoLeadsAfterACrash(t *testing.T) {
	w, run := world(t, "cluster brokers=3 latency=5ms\ntopic create orders replicas=101:102,102:103\nadvance 5s\nbroker crash 101\nadvance 1s")
	inOrder(t, answerTo(t, w, "broker 101"), "Who took over, and when?", "Nobody yet: the controller waits")
	run("advance 12s")
	inOrder(t, answerTo(t, w, "broker 101"), "Who took over, and when?", "Broker 102 took over orders-0 as partition leader: 11.0 s after broker 101 had stopped.", "What is it now, and why?")
}

// TestWhyTheGroupWaits checks the answers during a rebalance. The answer about a crashed or frozen member must say
// that the group waits for this member. It must not say that the member waits.
func TestWhyTheGroupWaits(t *testing.T) {
	for _, gone := range []string{"crash", "freeze"} {
		w, run := world(t, strings.Replace(strings.TrimSuffix(crash, "\nadvance 10s"), "consumer crash", "consumer "+gone, 1))
		run("consumer add c3 group=billing topics=orders\nadvance 4s")
		inOrder(t, answerTo(t, w, "member billing c1"), "Why does the group wait for it?", "The group rebalances, and this member does not join again.", "When would the coordinator give up on it?")
		inOrder(t, answerTo(t, w, "member billing c2"), "Why does it get no record now?", "billing rebalances, and waits until every member has joined again.")
	}
}

// TestWhyTheNextAssignmentWaits checks the answer about a member that joins right after an assignment. The member
// is idle until the next assignment, even if the topic has enough partitions.
func TestWhyTheNextAssignmentWaits(t *testing.T) {
	w, run := world(t, `topic create orders partitions=4
consumer add c1 group=billing topics=orders group.protocol=consumer
advance 500ms
consumer add c2 group=billing topics=orders group.protocol=consumer
advance 500ms`)
	inOrder(t, answerTo(t, w, "member billing c2"), "Why does it get no record now?", "The group had an assignment just before it came.")
	run("advance 15s")
	inOrder(t, answerTo(t, w, "member billing c2"), "Why does it have orders-2, orders-3?", "4 partitions / 2 members: 2 each")
}

// TestWhyOneOfTooMany checks a group with more members than partitions. Even the answer about a member that owns a
// partition must show that some members get none.
func TestWhyOneOfTooMany(t *testing.T) {
	const as = " group=billing topics=orders group.protocol=consumer\n"
	w, _ := world(t, "topic create orders partitions=2\nconsumer add c1"+as+"consumer add c2"+as+"consumer add c3"+as+"advance 20s")
	inOrder(t, answerTo(t, w, "member billing c1"), "Why does it have orders-0?", "2 partitions / 3 members: 0 to 1 each")
}

// TestWhyAShareGroupBeginsLate checks the answer about the first member of a share group. The member is idle for
// one heartbeat interval, even if the topic has enough partitions.
func TestWhyAShareGroupBeginsLate(t *testing.T) {
	w, run := world(t, "topic create jobs partitions=4\nshare add s1 group=crew topics=jobs\nadvance 2s")
	inOrder(t, answerTo(t, w, "member crew s1"), "Why does it get no record now?", "The group has just begun: ")
	run("advance 6s")
	inOrder(t, answerTo(t, w, "member crew s1"), "Why does it have jobs-0, jobs-1, jobs-2, jobs-3?", "It is the only member of its group")
	run("clear\ntopic create jobs partitions=2\nshare add s1 group=crew topics=jobs\nshare add s2 group=crew topics=jobs\nshare add s3 group=crew topics=jobs\nadvance 20s")
	inOrder(t, answerTo(t, w, "member crew s1"), "Why does it have jobs-0, jobs-1?", "members 3 / partitions 2: up to 2 for each partition", "The coordinator assigns (KIP-932).")
}

func TestWhyMembersAndMarks(t *testing.T) {
	w, run := world(t, crash)
	inOrder(t, answerTo(t, w, "member billing c1"), "Why is it not in the group?", "It crashed without leaving the group", "setting session.timeout.ms=8000 (default 45000, consumer c1)",
		"at 12000 ms › consumer crash c1", "at 20000 ms No heartbeat from c1 within its session timeout")
	inOrder(t, answerTo(t, w, "member billing c2"), "Why does it have orders-0, orders-1, orders-2?", "orders: 3 / 1 = 3 each, and the first 0 get one more", "last heartbeat 22000 ms + session.timeout.ms 8000 = 30000 ms: 8000 ms from now")
	inOrder(t, answerTo(t, w, "place billing orders-0"), "lag = high watermark 38 − committed 21 = 17", "at 11000 ms c1 commits 21 of orders-0.")
	inOrder(t, answerTo(t, w, "group billing"), `abs("billing".hashCode() = -109829509) % 50 = 9`, "17 + 0 + 9 = 26")
	run(`consumer add c3 group=billing topics=orders
consumer add c4 group=billing topics=orders
consumer add c5 group=billing topics=orders
advance 12s`)
	idle := 0
	for _, name := range []string{"c2", "c3", "c4", "c5"} {
		text := answerTo(t, w, "member billing "+name)
		if strings.Contains(text, "Why is it idle?") {
			idle++
			inOrder(t, text, "Why is it idle?", "3 partitions < 4 members")
		} else {
			inOrder(t, text, "Why does it have orders-", "orders: 3 / 4 = 0 each, and the first 3 get one more")
		}
		if strings.Contains(text, "It has others now") {
			t.Errorf("the range formula in the answer does not match the actual assignment:\n%s", text)
		}
	}
	if idle != 1 {
		t.Errorf("got %d idle members, want 1", idle)
	}
	w, _ = world(t, `topic create a partitions=1
topic create b partitions=1
consumer add c1 group=billing topics=a,b
consumer add c2 group=billing topics=a,b
advance 12s`)
	text := answerTo(t, w, "member billing c2") + answerTo(t, w, "member billing c1")
	inOrder(t, text, "Why is it idle?", "a: 1 / 2 = 0 each, and the first 1 get one more", "it is number 1 from 0: 1 × 0 + 1 = 1, so it gets none")
	if strings.Contains(text, "2 partitions < 2 members") {
		t.Errorf("the answer contains the false formula \"2 partitions < 2 members\":\n%s", text)
	}
}

func TestWhyReplicas(t *testing.T) {
	w, run := world(t, `cluster brokers=3
topic create orders partitions=1 replication=3 min.insync.replicas=1
producer add p1 topic=orders rate=10/s acks=1
advance 5s
broker pause 103
producer pause p1
advance 1s
send orders a
advance 50ms`)
	inOrder(t, answerTo(t, w, "hw orders-0"), "high watermark = min(log end offsets of the ISR)", "min(101: ", "setting min.insync.replicas=1 (default 1, topic orders)", "setting replica.lag.time.max.ms=30000")
	run("advance 40s")
	inOrder(t, answerTo(t, w, "hw orders-0"), "Not in the ISR, so they do not count: 103:", "at 5000 ms › broker pause 103", "at 5000 ms Broker 103 is paused")
	run(`broker crash 101
advance 15s`)
	inOrder(t, answerTo(t, w, "partition orders-0"), "Who leads it, and why?", "Broker 102, since leader epoch", "at 46050 ms › broker crash 101", "at 46050 ms Broker 101 crashes.")
	inOrder(t, answerTo(t, w, "broker 101"), "Its process is not running.", "at 46050 ms › broker crash 101")
}

// TestWhyLost checks the explanation for acknowledged records that were lost because only the crashed leader had
// them.
func TestWhyLost(t *testing.T) {
	w, _ := world(t, `cluster brokers=2
topic create orders partitions=1 replication=2 unclean.leader.election.enable=true
producer add p1 topic=orders rate=10/s acks=1
advance 5s
broker pause 102
advance 45s
broker crash 101
broker resume 102
advance 20s`)
	if len(w.Ledger.Violations()) == 0 {
		t.Fatal("no records were lost, want a loss after the unclean election")
	}
	b := w.Ledger.Violations()[0]
	text := answerTo(t, w, "verdict lost orders-0 "+strconv.FormatInt(int64(b.Offset), 10))
	inOrder(t, text, "Why was it lost?", "This can happen with "+b.Setting+".", "at 50000 ms › broker crash 101")
	if !slices.ContainsFunc([]string{"acks=1", "unclean.leader.election.enable=true"}, func(s string) bool { return b.Setting == s }) {
		t.Errorf("the loss is attributed to %s, want acks=1 or unclean.leader.election.enable=true", b.Setting)
	}
}

func TestWhyTransactions(t *testing.T) {
	w, run := world(t, `topic create orders partitions=1
producer add p1 topic=orders rate=0/s transactional.id=t1
advance 1s
producer begin p1
producer send p1 a key=k
advance 1s`)
	inOrder(t, answerTo(t, w, "lso orders-0"), "min(1, 0) = 0", "setting transaction.timeout.ms=60000 (default 60000, transactional.id t1)", "at 1000 ms › producer send p1 a key=k")
	inOrder(t, answerTo(t, w, "record orders-0 0"), "With isolation.level=read_uncommitted. With read_committed not yet")
	run(`producer abort p1
advance 1s`)
	inOrder(t, answerTo(t, w, "record orders-0 1"), "Why is there no record?", "It is a marker that the transaction coordinator wrote to abort the transaction of producer id 0.")
}

// TestWhyChangesNothing checks that Why does not modify the world. It asks many kinds of question at many points
// in time.
func TestWhyChangesNothing(t *testing.T) {
	w, run := world(t, crash+"\nconsumer add c3 group=billing topics=orders process=50ms group.instance.id=i\nadvance 20s")
	things := []string{"topic orders", "group billing", "producer p1", "broker 101"}
	for _, p := range []string{"orders-0", "orders-1", "orders-2"} {
		things = append(things, "partition "+p, "hw "+p, "leo "+p, "lso "+p, "start "+p, "place billing "+p, "record "+p+" 0", "record "+p+" 7", "record "+p+" 999")
	}
	for _, c := range []string{"c1", "c2", "c3"} {
		things = append(things, "member billing "+c)
	}
	for at := 0; at < 42_000; at += 3_700 {
		run("seek " + strconv.Itoa(at) + "ms")
		digest, steps := w.Engine().Digest(), w.Steps()
		for _, thing := range things {
			// Ignore errors, because the subject of the question may not exist yet.
			_, _ = (&why.Asker{World: w}).Why(thing)
		}
		if w.Engine().Digest() != digest || w.Steps() != steps || w.Now() != protocol.Time(at) {
			t.Fatalf("a question changed the world at %d ms", at)
		}
	}
	for _, wrong := range []string{"", "orders", "record", "record orders-0 x", "record orders-9 0", "member billing nobody", "note 999999", "verdict lost orders-0 1", "hw orders", "broker 999"} {
		if answer, err := (&why.Asker{World: w}).Why(wrong); err == nil {
			t.Errorf("Why(%q) returned an answer, want an error:\n%s", wrong, answer)
		}
	}
}

// TestWhyFromTheConsole checks that a record sent from the console is traced back to its send command.
func TestWhyFromTheConsole(t *testing.T) {
	w, _ := world(t, `topic create orders partitions=1
advance 1s
send orders a key=k
advance 1s
send orders b key=k
advance 1s`)
	inOrder(t, answerTo(t, w, "record orders-0 0"), "Where does it come from?", "at 1000 ms › send orders a key=k", "producer: console")
	inOrder(t, answerTo(t, w, "record orders-0 1"), "Where does it come from?", "at 2000 ms › send orders b key=k")
}

// TestQuestion checks that names with spaces and quotes work in questions and are escaped in answers.
func TestQuestion(t *testing.T) {
	w, _ := world(t, `topic create orders
consumer add c1 group="my \"own\" group" topics=orders
advance 5s`)
	for _, words := range [][]string{{"member", `my "own" group`, "c1"}, {"group", `my "own" group`}, {"place", `my "own" group`, "orders-0"}} {
		if text := answerTo(t, w, why.Question(words...)); text == "" {
			t.Error(words)
		}
	}
	answer, err := (&why.Asker{World: w}).Why(`group "my \"own\" group"`)
	if err != nil || !strings.Contains(answer, "\tmember \"my \\\\\"own\\\\\" group\" c1\n") {
		t.Errorf("got error %v and this answer, want a follow-up question with the escaped group name:\n%s", err, answer)
	}
}

// TestNothingToRead checks that the answer about an idle member names its misspelled topic. The question omits the
// group.
func TestNothingToRead(t *testing.T) {
	w, _ := world(t, "cluster auto.create.topics.enable=false\ntopic create orders\nconsumer add c1 group=billing topics=orders\nconsumer add c9 group=billing topics=ordres\nadvance 12s")
	text := answerTo(t, w, "member c9")
	inOrder(t, text, "Why does it get no record now?", "billing subscribes to ordres, but that topic does not exist.")
	if strings.Contains(text, "so it gets") {
		t.Errorf("the answer computes a share for a member whose topic does not exist:\n%s", text)
	}
}

// TestFaultsOfBrokers checks that every broker fault shows in Why and in "show brokers", and disappears from "show
// brokers" when the fault ends.
func TestFaultsOfBrokers(t *testing.T) {
	for _, f := range script.Faults {
		if !strings.HasPrefix(f.Line, "broker ") {
			continue
		}
		w, run := world(t, "cluster brokers=3\ntopic create orders replicas=101:102:103\nadvance 10s")
		told := func() (why, table string) {
			r := script.Runner{Console: console.New(), World: w}
			table, err := r.Run("show brokers")
			if err != nil {
				t.Fatal(err)
			}
			why, _, _ = strings.Cut(answerTo(t, w, "broker 102"), "How did it come to this?")
			return why, table
		}
		why, table := told()
		run(f.Line + "\nadvance 1s")
		if ill, row := told(); ill == why || row == table {
			t.Errorf("after %s, Why or \"show brokers\" is unchanged, want both to show the fault:\n%s\n%s", f.Line, ill, row)
		}
		run(f.Ends + "\nadvance 30s")
		if _, row := told(); row != table {
			t.Errorf("\"show brokers\" after %s: got\n%s\nwant\n%s", f.Ends, row, table)
		}
	}
}
