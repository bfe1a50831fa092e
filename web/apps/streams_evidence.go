package apps

import (
	"maps"
	"slices"
	"strings"
)

// evidence holds the observed writes and standbys of a Kafka Streams application. A real cluster reports no writes.
type evidence struct {
	written  map[string]bool           // the topics that the application's threads have written
	excluded map[writerClaim]bool      // the claims that a write has disproved
	guessed  map[string]string         // the previous guess for each topic
	records  map[string]*threadRecords // by client id, without its suffix
	stateful map[string]int            // the number of standbys of each sub-topology with state; nil if not known
}

// writerClaim says that a sub-topology writes a topic.
type writerClaim struct{ topic, part string }

// threadRecords counts the records of a thread while its tasks did not change.
type threadRecords struct {
	tasks     map[Task]int64   // the active tasks in the last observation, with the sums of their committed offsets
	parts     map[string]bool  // the sub-topologies of these tasks
	isSettled bool             // the last two observations had the same tasks
	read      map[string]int64 // by sub-topology
	written   map[string]int64 // by topic
}

// noteWrites collects the evidence in the writes of an observation. A write counts only if its thread had the same
// tasks before and after the write.
func (s *streams) noteWrites(o *observation) {
	if s.written == nil {
		s.written = map[string]bool{}
	}
	if s.excluded == nil {
		s.excluded, s.records, s.stateful = map[writerClaim]bool{}, nil, nil
	}
	maps.DeleteFunc(s.excluded, func(claim writerClaim, _ bool) bool { return o.Topics[claim.topic] == nil })
	maps.DeleteFunc(s.written, func(topic string, _ bool) bool { return o.Topics[topic] == nil })
	s.noteStandbys()
	s.countReads()
	for _, w := range o.Writes {
		t := s.records[strings.TrimSuffix(w.Client, producerSuffix)]
		if t == nil || o.Topics[w.Topic] == nil || !s.written[w.Topic] && len(s.written) >= maxTopics {
			continue
		}
		if s.written[w.Topic] = true; t.isSettled {
			t.written[w.Topic] += w.Records
			s.excludeWriters(w, t)
		}
	}
}

// maxWarmups is the default of max.warmup.replicas.
const maxWarmups = 2

// noteStandbys finds the sub-topologies with state. If an application has standby replicas, exactly the tasks with state
// have a standby. A few standbys prove nothing about the other tasks, because they may be warm-up replicas.
func (s *streams) noteStandbys() {
	spare, counts := standbys(s.processes), map[string]int{}
	for task := range spare {
		counts[task.Part]++
	}
	isPartial := func(p *subtopology) bool { return counts[p.id] > 0 && counts[p.id] < p.tasks }
	if s.stable && len(spare) > maxWarmups && !slices.ContainsFunc(s.parts, isPartial) {
		s.stateful = counts
	}
}

// countReads adds the offsets that each thread has committed since the last observation. Threads with the same client
// id count as one thread, because their writes look the same.
func (s *streams) countReads() {
	before := s.records
	s.records = map[string]*threadRecords{}
	for _, member := range s.threads {
		client := strings.TrimSuffix(member.Client, consumerSuffix)
		if s.records[client] == nil {
			s.records[client] = &threadRecords{tasks: map[Task]int64{}, parts: map[string]bool{}, read: map[string]int64{}, written: map[string]int64{}}
		}
		for _, task := range member.Active {
			s.records[client].tasks[task], _ = s.progress(task)
			s.records[client].parts[task.Part] = true
		}
	}
	for client, t := range s.records {
		old := before[client]
		if old == nil {
			continue
		}
		maps.DeleteFunc(old.written, func(topic string, _ int64) bool { return !s.written[topic] })
		maps.DeleteFunc(old.read, func(part string, _ int64) bool { return s.part(part) == nil })
		t.read, t.written = old.read, old.written
		t.isSettled = s.stable && len(t.tasks) > 0 && maps.EqualFunc(old.tasks, t.tasks, func(int64, int64) bool { return true })
		for task, committed := range t.tasks {
			if t.isSettled {
				t.read[task.Part] += min(max(0, committed-old.tasks[task]), 1<<32)
			}
		}
	}
}

// excludeWriters disproves the claims of the sub-topologies that cannot have made a write. A thread writes only for
// its active tasks, and a task writes only its own partition of a changelog.
func (s *streams) excludeWriters(w Write, t *threadRecords) {
	_, kind := s.parseInternal(w.Topic)
	for _, p := range s.parts {
		if _, hasPartition := t.tasks[Task{p.id, w.Partition}]; !t.parts[p.id] || kind == changelogTopic && !hasPartition {
			s.excluded[writerClaim{w.Topic, p.id}] = true
		}
	}
}

// minSampleRecords is the number of records from which the shares of the threads count fully.
const minSampleRecords = 200

// threadSimilarity compares how the threads share the reading for a sub-topology and the writing of a topic. The
// result is between 0 and 1, and 1 means equal shares in a large sample.
func (s *streams) threadSimilarity(part, topic string) (overlap float64) {
	var read, written int64
	for _, t := range s.records {
		read, written = read+t.read[part], written+t.written[topic]
	}
	if read == 0 || written == 0 {
		return 0
	}
	for _, client := range slices.Sorted(maps.Keys(s.records)) { // a fixed order gives a fixed rounding
		t := s.records[client]
		overlap += min(float64(t.read[part])/float64(read), float64(t.written[topic])/float64(written))
	}
	return overlap * min(1, float64(written)/minSampleRecords)
}
