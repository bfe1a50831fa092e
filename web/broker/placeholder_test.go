package broker

import (
	"errors"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/web/live/host"
)

// TestClientReplacesPlaceholder checks that a client can create a topic with the name of the room's own topic, but
// only while that topic is unused. A request that fails or only validates must leave the room's topic in place.
func TestClientReplacesPlaceholder(t *testing.T) {
	for name, c := range map[string]struct {
		script     string
		factor     int16
		validate   bool
		record     bool
		want       error
		partitions int
	}{
		"unused":            {factor: 1, partitions: 2},
		"only validated":    {factor: 1, validate: true, partitions: 6},
		"too many replicas": {factor: 3, want: kerr.InvalidReplicationFactor, partitions: 6},
		"with a record":     {record: true, factor: 1, want: kerr.TopicAlreadyExists, partitions: 6},
		"with a setting":    {script: "topic config orders retention.ms=1000", factor: 1, want: kerr.TopicAlreadyExists, partitions: 6},
		"grown":             {script: "topic partitions orders 7", factor: 1, want: kerr.TopicAlreadyExists, partitions: 7},
		"created again":     {script: "topic delete orders\ntopic create orders partitions=6", factor: 1, want: kerr.TopicAlreadyExists, partitions: 6},
	} {
		t.Run(name, func(t *testing.T) {
			p := start(t)
			if _, err := p.main().Script(c.script); err != nil {
				t.Fatal(err)
			}
			if c.record {
				if err := p.franz().ProduceSync(within(t), &kgo.Record{Topic: host.TabsTopic}).FirstErr(); err != nil {
					t.Fatal(err)
				}
			}
			admin := kadm.NewClient(p.franz())
			create := admin.CreateTopics
			if c.validate {
				create = admin.ValidateCreateTopics
			}
			made, err := create(within(t), 2, c.factor, nil, host.TabsTopic)
			if err != nil || !errors.Is(made.Error(), c.want) {
				t.Fatalf("creating the topic: got %v and %v, want %v", err, made.Error(), c.want)
			}
			if topics, err := admin.ListTopics(within(t)); err != nil || len(topics[host.TabsTopic].Partitions) != c.partitions {
				t.Errorf("got %v and %d partitions, want %d", err, len(topics[host.TabsTopic].Partitions), c.partitions)
			}
			if c.partitions != 2 {
				return
			}
			if made, _ := create(within(t), 3, 1, nil, host.TabsTopic); !errors.Is(made.Error(), kerr.TopicAlreadyExists) {
				t.Errorf("creating the client's own topic again: got %v, want TOPIC_ALREADY_EXISTS", made.Error())
			}
		})
	}
}
