package poller

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/sasl/plain"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
	"partita/web/monitor/poller/pollertest"
)

// lookAnew polls a cluster with a new poller until the poller has read all groups once.
func lookAnew(t *testing.T, cluster *client.Cluster, ignored GroupPatterns) (now *snapshot) {
	t.Helper()
	p := &poller{cluster: cluster, config: &Config{Ignored: ignored}, alone: true}
	pollertest.Until(t, "the cluster has been read", func() bool {
		now = p.poll(t.Context(), []string{""})
		return p.surveyor.covered
	})
	return now
}

// TestVerdicts checks the verdict, the sentences and the lag for each case of pollertest.Verdicts at Partita's own
// Kafka port. TestHealth in web/test/conformance runs the same cases against Apache Kafka.
func TestVerdicts(t *testing.T) {
	t.Parallel()
	for _, row := range pollertest.Verdicts {
		t.Run(row.Name, func(t *testing.T) {
			t.Parallel()
			w := newPairFor(t, Config{}, map[string]string{"main": "m", "main/ann": "a"}, "topic delete orders",
				protocol.ConfigEntry{Name: "group.initial.rebalance.delay.ms", Value: "0"},
				// Apache Kafka cannot fence two of three brokers either, because the controllers have lost their quorum.
				protocol.ConfigEntry{Name: "broker.session.timeout.ms", Value: "600000"})
			c := &pollertest.Cluster{T: t, Watcher: "User:main/ann",
				Options: []kgo.Opt{kgo.SeedBrokers(w.addr), kgo.SASL(plain.Auth{User: "main", Pass: "m"}.AsMechanism())},
				Kill: func(brokers ...int32) {
					for _, id := range brokers {
						w.run(t, fmt.Sprint("broker crash ", id))
					}
				}}
			c.Prepare(true)
			row.Cause(c)
			last := ""
			// Retry, because a busy machine can make a broker seem slow. But a wrong verdict "well" fails the test
			// at once.
			pollertest.Until(t, "the diagnosis is the expected one", func() bool {
				now := lookAnew(t, w.outside.cluster, row.Ignore)
				status := now.status()
				if text := fmt.Sprint(status.Verdict, status.Lags, pollertest.Sentences(&status.Report)); text != last {
					last = text
					t.Log(text)
				}
				if status.Verdict == diagnosis.Well && row.Want != diagnosis.Well {
					t.Fatalf("got the verdict well, want %s", row.Want)
				}
				if !row.Matches(&status.Report, status.Lags) {
					return false
				}
				checkPage(t, now, &row)
				return true
			})
		})
	}
}

// checkPage checks that the frame of a snapshot agrees with the diagnosis.
func checkPage(t *testing.T, now *snapshot, row *pollertest.Verdict) {
	f := (&Room{picture: now}).draw(view{wish: "orders", cells: 8})
	if row.Want != diagnosis.Well && f.Headline.Text != now.report.Causes[0].Text {
		t.Errorf("got the headline %q, want the first cause", texts.Plain(f.Headline.Text))
	}
	for _, g := range f.Groups {
		if g.Name == "billing" && row.Kind == diagnosis.Ahead && g.Lag != client.Unknown {
			t.Errorf("the page shows the lag %d for a commit beyond the end of the log, want an unknown lag", g.Lag)
		}
	}
}

// TestCommitsAreReadFirst writes a record whenever the commits are read. The lag must include all these records,
// as the lag of kafka-consumer-groups does.
func TestCommitsAreReadFirst(t *testing.T) {
	t.Parallel()
	w := newPair(t, Config{}, "topic delete orders\ntopic create orders\ngroup reset billing orders-0 0")
	producer, err := kgo.NewClient(kgo.SeedBrokers(w.addr), kgo.DefaultProduceTopic("orders"))
	if err != nil {
		t.Fatal(err)
	}
	defer producer.Close()
	var written atomic.Int64
	corrupter := pollertest.NewCorruptingProxy(t, w.addr)
	corrupter.Edit(func(a kmsg.Response) {
		if a.Key() == kmsg.OffsetFetch.Int16() && producer.ProduceSync(t.Context(), kgo.StringRecord("order")).FirstErr() == nil {
			written.Add(1)
		}
	})
	cluster, err := client.Dial(t.Context(), client.Options{Servers: []string{corrupter.Addr}, Timeout: pollertest.WaitTimeout, Only: client.Looking})
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()
	pollertest.Until(t, "the lag includes the record that was written while the commits were read", func() bool {
		before := written.Load()
		now := lookAnew(t, cluster, nil)
		f := now.frame("orders", 8)
		return now.status().Lags["billing"] == written.Load() && len(f.Groups) == 1 && f.Groups[0].Lag > before
	})
}

// TestFailedRequestIsAGap makes each kind of request fail with an error code. The verdict must never be "well".
func TestFailedRequestIsAGap(t *testing.T) {
	t.Parallel()
	w := newPair(t, Config{}, "topic delete orders\ntopic create orders\ngroup reset billing orders-0 0")
	const unknownServerError = -1
	for says, edit := range map[string]func(kmsg.Response){
		"could not be listed": func(a kmsg.Response) {
			if list, ok := a.(*kmsg.ListGroupsResponse); ok {
				list.ErrorCode, list.Groups = unknownServerError, nil
			}
		},
		"the members and commits of group": func(a kmsg.Response) {
			if fetch, ok := a.(*kmsg.OffsetFetchResponse); ok {
				fetch.Groups[0].ErrorCode, fetch.Groups[0].Topics = unknownServerError, nil
			}
		},
		"the offsets of orders-0 could not be read": func(a kmsg.Response) {
			if list, ok := a.(*kmsg.ListOffsetsResponse); ok {
				list.Topics[0].Partitions[0].ErrorCode = unknownServerError
			}
		},
		"the permissions of this user could not be checked": func(a kmsg.Response) {
			if acls, ok := a.(*kmsg.DescribeACLsResponse); ok {
				acls.ErrorCode = unknownServerError
			}
		},
	} {
		corrupter := pollertest.NewCorruptingProxy(t, w.addr)
		corrupter.Edit(edit)
		cluster, err := client.Dial(t.Context(), client.Options{Servers: []string{corrupter.Addr}, Timeout: pollertest.WaitTimeout, Only: client.Looking})
		if err != nil {
			t.Fatal(err)
		}
		last := ""
		pollertest.Until(t, "a gap says: "+says, func() bool {
			report := lookAnew(t, cluster, nil).report
			if text := pollertest.Sentences(&report); text != last {
				last = text
				t.Log(text)
			}
			if report.Verdict == diagnosis.Well {
				t.Fatalf("got the verdict well, want a gap that says %q", says)
			}
			return strings.Contains(last, says)
		})
		cluster.Close()
	}
}

func TestGroupPatterns(t *testing.T) {
	t.Parallel()
	patterns := GroupPatterns{"old", "console-*", "a*b*b", "[x]"}
	for group, want := range map[string]bool{"old": true, "older": false, "console-": true, "console-1/2": true, "my-console-1": false,
		"abb": true, "a-b-b": true, "ab": false, "[x]": true, "x": false, "": false} {
		if got := patterns.Match(group); got != want {
			t.Errorf("Match(%q) = %t, want %t", group, got, want)
		}
	}
}
