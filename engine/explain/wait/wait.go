// Package wait says why a record has not been written, read, committed or deleted yet, and why a consumer gets nothing.
// It is the only place that does: "Why?", "what helps" and the terminals all show its reasons.
//
// These waits are normal steps of a healthy cluster. What is wrong is decided by package diagnosis.
//
// A reason is built from what the brokers see: the log, the group and the fetch that waits. So it holds for a tab and for
// a real client too. Where only the client knows the reason, a simulated client tells it. For other clients the reason
// says that Partita cannot see it.
package wait

import (
	"slices"
	"strconv"

	"partita/engine/cluster"
	"partita/engine/explain/diagnosis"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// Finder finds the reasons in a world. It never modifies the world.
type Finder struct {
	World  *sim.World
	Report *diagnosis.Report // the world's current diagnosis
	// Open decompresses record batches, or returns them unchanged if it cannot. It can be nil.
	Open func(batches []byte) []byte
}

// New diagnoses a world, and returns a Finder for it.
func New(w *sim.World) *Finder {
	report := diagnosis.Of(w)
	return &Finder{World: w, Report: &report}
}

// Reason is one cause of a wait. The zero value means that nothing waits.
type Reason struct {
	// Text is a phrase that is the whole answer in one line. It has no countdown, because a screen reader announces
	// each change of a terminal's line.
	Text     string
	Detail   string   // a phrase that says when or how the wait ends; can be empty
	Settings []string // the names of the settings that decide, of the owners below or of the brokers
	Routine  bool     // records flow, or the consumer has read them all: nothing can surprise a user

	Consumer     *sim.Consumer // can be nil
	Producer     *sim.Producer // can be nil
	Topic, Group string        // can be empty
}

func because(text string, settings ...string) Reason { return Reason{Text: text, Settings: settings} }

func routine(text string, settings ...string) Reason {
	return Reason{Text: text, Settings: settings, Routine: true}
}

func (r Reason) with(detail string) Reason {
	r.Detail = detail
	return r
}

// maxSurprises limits the result of Surprises.
const maxSurprises = 6

// Surprises returns one phrase for each wait in the world that is not routine, without repetitions.
func (f *Finder) Surprises() (phrases []string) {
	list := f.Unwritten("", "")
	f.World.Engine().Groups(func(g group.View) bool {
		readers := f.RunningReaders(g.Name)
		for _, r := range readers[max(0, len(readers)-maxSurprises):] {
			list = append(list, r.Silence()[0])
		}
		return true
	})
	for _, reason := range list {
		if !reason.Routine && len(phrases) < maxSurprises && !slices.Contains(phrases, reason.Text) {
			phrases = append(phrases, reason.Text)
		}
	}
	return phrases
}

// Place is a partition with its current state.
type Place struct {
	protocol.TopicPartition
	cluster.PartitionView
	ID protocol.TopicID
}

// Places returns the partitions of a topic, or nil if the topic does not exist.
func (f *Finder) Places(topic string) (list []Place) {
	t, _ := f.World.Engine().Topic(topic)
	for p := range protocol.Partition(t.Partitions) {
		list = append(list, f.Place(topic, p))
	}
	return list
}

// Place returns one partition. Its offsets are 0 if it does not exist.
func (f *Finder) Place(topic string, p protocol.Partition) Place {
	t, _ := f.World.Engine().Topic(topic)
	v, _ := f.World.Engine().Partition(t.ID, p)
	return Place{protocol.TopicPartition{Topic: topic, Partition: p}, v, t.ID}
}

// msUntil returns the milliseconds from now until a time, or 0 if the time has passed.
func (f *Finder) msUntil(t protocol.Time) int64 { return int64(max(0, t-f.World.Now())) }

func itoa[T ~int64 | ~int32 | ~int](n T) string { return strconv.FormatInt(int64(n), 10) }
