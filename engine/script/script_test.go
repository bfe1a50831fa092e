package script_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	"partita/engine/base/texts"
	"partita/engine/script"
)

func TestParse(t *testing.T) {
	for _, c := range []struct{ line, want string }{
		{"", ""},
		{"  # only a comment", ""},
		{"topic create orders partitions=3 # more", "topic create orders partitions=3"},
		{"send\torders  \"a value\" key=\"truck 7\"", "send orders \"a value\" key=\"truck 7\""},
		{`send orders "a \"b\" \\c"`, `send orders "a \"b\" \\c"`},
		{`send orders "" key=`, `send orders "" key=`},
		{`send orders "# no comment" key=a#b`, `send orders "# no comment" key=a#b`},
		{`send orders "a=b"`, `send orders "a=b"`},
		{"send orders väl key=ö\r", "send orders väl key=ö"},
		{"expect group g lag<=5 leader!=c1", "expect group g lag=<=5 leader=!=c1"},
		{"expect lag g <=5", `expect lag g "<=5"`},
	} {
		l, err := script.Parse(c.line)
		if err != nil {
			t.Errorf("Parse(%q) failed: %v", c.line, err)
		} else if got := l.String(); got != c.want {
			t.Errorf("Parse(%q).String() = %q, want %q", c.line, got, c.want)
		}
	}
}

func TestParseErrors(t *testing.T) {
	many := "send orders v"
	for range script.MaxSettings + 1 {
		many += " s" + strings.Repeat("x", len(many)%97) + "=1"
	}
	for _, c := range []struct{ line, want string }{
		{`send orders "a`, "column 13: The quote that opens here is never closed."},
		{`send orders key="a`, "column 17: The quote that opens here is never closed."},
		{`send orders a"b"`, "column 14: Quotes must enclose a whole word"},
		{`send orders "a"b`, "column 16: A space must follow the closing quote."},
		{`send orders =b`, "column 13: A setting needs a name"},
		{`topic create partitions=3 orders`, "column 27: Words must come before settings"},
		{`topic create ö partitions=3 partitions=4`, "column 29: partitions is set twice."},
		{"send orders \x00", "column 13: This character is not allowed in a line."},
		{"send orders \xff", "column 13: This character is not allowed in a line."},
		{"topic create orders\ntopic delete orders", "column 20: This character is not allowed in a line."},
		{strings.Repeat("a", script.MaxLine+1), "A line can have at most 65536 bytes"},
	} {
		if _, err := script.Parse(c.line); err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("Parse(%.40q): got error %v, want %q", c.line, err, c.want)
		}
	}
	if _, err := script.Parse(many); err == nil || !strings.Contains(err.Error(), "at most 64 settings") && !strings.Contains(err.Error(), "set twice") {
		t.Errorf("parsing a line with too many settings: got error %v, want \"at most 64 settings\" or \"set twice\"", err)
	}
}

func TestEquivalent(t *testing.T) {
	const kafka = " --bootstrap-server localhost:9092 "
	for _, c := range []struct{ line, want string }{
		{"topic create orders partitions=3 retention.ms=1m",
			"kafka-topics" + kafka + "--create --topic orders --partitions 3 --config retention.ms=60000"},
		{"topic delete orders", "kafka-topics" + kafka + "--delete --topic orders"},
		{"topic partitions orders 6", "kafka-topics" + kafka + "--alter --topic orders --partitions 6"},
		{"topic config orders retention.ms=60s segment.ms=",
			"kafka-configs" + kafka + "--alter --entity-type topics --entity-name orders --add-config retention.ms=60000 --delete-config segment.ms"},
		{"send orders \"it's\" key=truck-7",
			`echo 'truck-7:it'\''s' | kafka-console-producer` + kafka + "--topic orders --property parse.key=true --property key.separator=:"},
		{"producer add p1 topic=orders rate=5/s acks=all linger.ms=5",
			"kafka-producer-perf-test --num-records 1000000 --record-size 100 --topic orders --throughput 5 --producer-props bootstrap.servers=localhost:9092 acks=all linger.ms=5"},
		{"consumer add c1 group=billing topics=orders process=2s commit=after session.timeout.ms=6s",
			"kafka-console-consumer --bootstrap-server localhost:9092 --group billing --topic orders --consumer-property enable.auto.commit=false --consumer-property session.timeout.ms=6000"},
		{"consumer add c1 group=billing assign=orders-0,orders-1", `consumer.assign(List.of(new TopicPartition("orders", 0), new TopicPartition("orders", 1)))`},
		{"consumer leave c1", "consumer.close()"},
		{"consumer crash c1", "kill -9, of the process of c1"},
		{"consumer seek c1 orders-0 5", `consumer.seek(new TopicPartition("orders", 0), 5)`},
		{"group reset billing orders-0 5", "kafka-consumer-groups" + kafka + "--group billing --topic orders:0 --reset-offsets --to-offset 5 --execute"},
		{"group reset billing orders-0 earliest", "kafka-consumer-groups" + kafka + "--group billing --topic orders:0 --reset-offsets --to-earliest --execute"},
		{"group delete \"a b\"", "kafka-consumer-groups" + kafka + "--delete --group 'a b'"},
		{"show group billing", "kafka-consumer-groups" + kafka + "--describe --group billing"},
		{"advance 5s", ""},
		{"topic", ""},
		{"\"", ""},
	} {
		if got := texts.Plain(script.Equivalent(c.line)); got != c.want {
			t.Errorf("%s\n got: %s\nwant: %s", c.line, got, c.want)
		}
	}
}

// TestEquivalentOfShares checks that lines about a share group translate to kafka-share-groups, and that this tool
// accepts the translations.
func TestEquivalentOfShares(t *testing.T) {
	r := newRunner()
	run := func(line string) {
		t.Helper()
		if _, err := r.Run(line); err != nil {
			t.Fatalf("the line %s failed: %v", line, err)
		}
	}
	for _, line := range []string{"topic create jobs", "send jobs a", "share add s1 group=crew topics=jobs", "advance 8s", "consumer leave s1", "advance 1s"} {
		run(line)
	}
	const kafka = "kafka-share-groups --bootstrap-server localhost:9092 "
	for _, c := range []struct{ line, want string }{
		{"group reset crew jobs-0 earliest", kafka + "--group crew --topic jobs:0 --reset-offsets --to-earliest --execute"},
		{"group reset crew jobs-0 1", kafka + "--group crew --topic jobs:0 --reset-offsets --to-offset 1 --execute"},
		{"group reset crew jobs-0 shift=-1", `admin.alterShareGroupOffsets("crew", …)`},
		{"show group crew", kafka + "--describe --group crew"},
		{"group forget crew jobs-0", kafka + "--delete-offsets --group crew --topic jobs"},
		{"group delete crew", kafka + "--delete --group crew"},
		{"topic delete jobs", "kafka-topics --bootstrap-server localhost:9092 --delete --topic jobs"},
	} {
		got := r.Equivalent(c.line)
		if got != c.want {
			t.Errorf("%s\n got: %s\nwant: %s", c.line, got, c.want)
		}
		if strings.HasPrefix(got, kafka) {
			run(got)
		}
	}
	if got := r.Equivalent("group reset billing jobs-0 1"); !strings.HasPrefix(got, "kafka-consumer-groups") {
		t.Errorf("for a group that does not exist yet: got %s, want a kafka-consumer-groups command", got)
	}
}

// FuzzScript runs arbitrary lines. It checks that nothing panics, work is limited, the cluster's invariants hold,
// and every error is a single line of valid UTF-8.
func FuzzScript(f *testing.F) {
	f.Add(script.Opening)
	files, _ := goldens.ReadDir("testdata")
	for _, file := range files {
		text, _ := goldens.ReadFile("testdata/" + file.Name())
		f.Add(string(text))
	}
	f.Add("topic create a partitions=10000\nproducer add p topic=a rate=100000/s keys=null\nadvance 30d\ntopic delete a\nadvance 1m")
	f.Add("consumer add \"\" group=\"\" topics=,\nconsumer add a group=g topics=nothing\nsettle\nclear\nsettle")
	f.Add(`echo 'a:b' | kafka-console-producer --topic orders --property parse.key=true`)
	f.Add("kafka-consumer-groups --group g --reset-offsets --topic orders:0,1 --shift-by -1 --execute")
	f.Add("kcat -C -t orders -o -5 -c 2 -f '%t %k\\n'")
	f.Add("fails fails fails expect state a crashed")
	f.Fuzz(func(t *testing.T, text string) {
		r := newRunner()
		r.MaxWork = 3_000
		lines := strings.Split(text, "\n")
		for _, line := range lines[:min(len(lines), 60)] {
			r.Explain(line)
			out, err := r.Run(line)
			if !utf8.ValidString(out) {
				t.Fatalf("the output of %q is not valid UTF-8", line)
			}
			if err == nil {
				continue
			}
			if s := err.Error(); s == "" || strings.Contains(s, "\n") || !utf8.ValidString(s) || len(s) > 4000 {
				t.Fatalf("%q: got error %q, want one non-empty line of valid UTF-8 with at most 4000 bytes", line, s)
			}
		}
		if err := r.World.Engine().Check(); err != nil {
			t.Fatal(err)
		}
		script.Equivalent(text)
	})
}
