package script_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"partita/engine/client"
	"partita/engine/console"
	"partita/engine/kafka/config"
)

// composeSettings lists the settings that Partita models and that common Docker Compose files set.
const composeSettings = `auto.create.topics.enable default.replication.factor group.initial.rebalance.delay.ms log.cleanup.policy
	log.retention.bytes log.retention.check.interval.ms log.retention.hours log.retention.ms log.segment.bytes message.max.bytes
	min.insync.replicas num.partitions offsets.topic.num.partitions offsets.topic.replication.factor replica.fetch.max.bytes
	share.coordinator.state.topic.min.isr share.coordinator.state.topic.replication.factor transaction.max.timeout.ms
	transaction.state.log.min.isr transaction.state.log.num.partitions transaction.state.log.replication.factor
	authorizer.class.name allow.everyone.if.no.acl.found super.users`

// namedSettings returns composeSettings, and the accepted settings that a lesson or the manual names.
func namedSettings(t *testing.T) []string {
	brokers, consumer, producer := config.NewBrokers(nil), client.DefaultConsumerConfig(), client.DefaultProducerConfig()
	isAccepted := map[string]bool{}
	for _, s := range slices.Concat(brokers.Describe(0), config.TopicRules(), new(config.Group).Describe(&brokers)) {
		isAccepted[s.Name] = true
	}
	for _, s := range append(consumer.Settings(), producer.Settings()...) {
		isAccepted[s.Name] = strings.Contains(s.Name, ".") || s.Name == "acks" || s.Name == "retries"
	}
	isAccepted["client.id"], isAccepted["group.id"] = false, false // every script uses these, as a client's name and as group=
	names := strings.Fields(composeSettings)
	lessons, _ := filepath.Glob("../course/lesson/course/*.md")
	manual, _ := filepath.Glob("../../web/site/docs/*.md")
	for _, file := range append(lessons, manual...) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, word := range regexp.MustCompile(`[a-z]+(\.[a-z]+)*`).FindAllString(string(text), -1) {
			if isAccepted[word] {
				names = append(names, word)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// provesSetting reports whether a golden script passes only with a setting. It runs the script without that setting.
// A digest does not count, nor does a line that names the setting, because both change even if nothing obeys it.
func provesSetting(golden, name string) bool {
	setting := regexp.MustCompile(`(?m)^((?:cluster|topic|producer|consumer|share|group|broker)\b.*?) ` + regexp.QuoteMeta(name) + `=\S+`)
	if !setting.MatchString(golden) {
		return false
	}
	effects := func(printed string) []string {
		return slices.DeleteFunc(strings.Fields(strings.NewReplacer(" ", "", "\t", "").Replace(printed)), func(line string) bool { return strings.Contains(line, name) })
	}
	with, without := newRunner(), newRunner()
	for _, e := range console.Entries(golden) {
		want, _ := with.Run(e.Line)
		line := setting.ReplaceAllString(e.Line, "$1")
		got, err := without.Run(line)
		if line == e.Line && !strings.Contains(line, name) && line != "digest" && (err != nil || !slices.Equal(effects(got), effects(want))) {
			return true
		}
	}
	return false
}

// TestNamedSettingsAreProved checks that a run shows the effect of each setting that users are likely to meet.
func TestNamedSettingsAreProved(t *testing.T) {
	files, _ := fs.Glob(goldens, "testdata/*.txt")
	names := namedSettings(t)
	if len(names) < 50 {
		t.Fatalf("found only %d settings, want at least 50; fix the paths in this test", len(names))
	}
	for _, name := range names {
		isProved := slices.ContainsFunc(files, func(file string) bool {
			text, _ := goldens.ReadFile(file)
			return provesSetting(string(text), name)
		})
		if !isProved {
			t.Errorf("no golden script depends on %s; show its effect in testdata/settings_obeyed.txt", name)
		}
	}
}
