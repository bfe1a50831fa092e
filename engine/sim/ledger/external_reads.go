package ledger

import (
	"math"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// outside holds the state for external consumers: tabs and real Kafka clients.
type outside struct {
	tabs             []tabReader       // sorted by id
	unreportedRanges []UnreportedRange // ranges of records that wait for a tab's report, oldest first
	clients          []groupClient
	uncertain        Uncertainty // counts of records with an unknown outcome; Uncertainty adds the unreported ranges

	consumers externals // the external clients that have joined a group or fetched records
	producers bool      // true if an external client may have sent records, even if none arrived
}

// tabReader is a browser tab that has fetched records.
type tabReader struct {
	id          protocol.Session
	group, name string
}

// A Reading tells the ledger that an external consumer has fetched, processed or dropped records. Fetches are not cluster
// events, so the room reports each fetch that it serves as a Reading. A recording of the room stores the Readings too.
type Reading struct {
	Kind   ReadingKind
	Reader protocol.Session // a Kafka client's connection, or the first session of a tab's page
	Offsets
	Commit      uint8           // the tab's client.CommitPolicy, used to explain a loss or a duplicate
	Group, Name string          // only for TabNamed and TabStopped
	State       rebalance.State // only for TabStopped
	Reply       uint64          // only for TabFetched: the sequence number of the response; not in recordings
}

// Offsets is the range from First up to End (exclusive) of one partition.
type Offsets struct {
	Topic      protocol.TopicID
	Partition  protocol.Partition
	First, End protocol.Offset
}

// ReadingKind is the type of a Reading. Its value is the letter that represents it in a recorded run.
type ReadingKind byte

// The kinds of Reading.
const (
	ClientFetched ReadingKind = 'k' // a broker sent the records to a Kafka client
	TabNamed      ReadingKind = 'n' // from now on the tab has the name Reading.Name and reads for Reading.Group
	TabFetched    ReadingKind = 'f' // a broker sent the records to the tab
	TabProcessed  ReadingKind = 'p' // the tab has just processed the records
	TabRepeated   ReadingKind = 'r' // the tab processed the records while it was disconnected
	TabDropped    ReadingKind = 'd' // the tab has discarded the records without processing them
	TabStopped    ReadingKind = 's' // the process of the tab's consumer has the condition Reading.State
	TabGone       ReadingKind = 'g' // the tab will never report on the records that it still has
)

// NoteReading updates the ledger with an external consumer's report, and returns whether they changed. Untrusted values are
// safe: a tab's report counts only for records that were sent to that tab, and once per delivery. NoteReading does not
// change the cluster, so OnReply may call it.
func (l *Ledger) NoteReading(r *Reading) bool {
	switch r.Kind {
	case TabNamed:
		return l.nameTab(r)
	case TabStopped:
		if r.State > rebalance.Slow && r.State != rebalance.Closing {
			return false
		}
		l.NoteStop(r.Group, r.Name, r.State)
		return true
	case TabGone:
		return l.forgetTab(r.Reader)
	}
	if _, ok := l.engine.Partition(r.Topic, r.Partition); !ok || r.First < 0 || r.First >= r.End {
		return false
	}
	switch r.Kind {
	case ClientFetched:
		l.noteClientFetch(r)
		return true
	case TabFetched:
		return l.addUnreported(r)
	case TabProcessed, TabRepeated, TabDropped:
		return l.noteReport(r)
	}
	return false
}

// AppendText appends the reading as one line of a recorded run, without a newline.
func (r *Reading) AppendText(dst []byte) []byte {
	dst = strconv.AppendInt(append(dst, byte(r.Kind), ' '), int64(r.Reader-protocol.ExternalSessions), 10)
	if r.Kind == TabStopped {
		dst = append(dst, ' ', '0'+byte(r.State))
	}
	if r.Kind == TabNamed || r.Kind == TabStopped {
		return append(dst, " "+texts.EncodeHex(r.Group)+" "+texts.EncodeHex(r.Name)...)
	}
	for _, n := range [...]int64{int64(r.Topic), int64(r.Partition), int64(r.First), int64(r.End - r.First), int64(r.Commit)} {
		dst = strconv.AppendInt(append(dst, ' '), n, 10)
	}
	return dst
}

// ParseReading reads a line that AppendText wrote. It returns false for any other text.
func ParseReading(text string) (r Reading, ok bool) {
	words := strings.Split(text, " ")
	if len(words[0]) != 1 {
		return r, false
	}
	r.Kind, words = ReadingKind(words[0][0]), words[1:]
	maximum := []uint64{math.MaxInt32, math.MaxInt32, math.MaxInt32, 1 << 61, 1 << 61, math.MaxUint8}
	if r.Kind == TabStopped && len(words) == 4 && len(words[1]) == 1 {
		r.State = rebalance.State(words[1][0] - '0')
		words = lists.RemoveAt(words, 1)
	}
	if (r.Kind == TabNamed || r.Kind == TabStopped) && len(words) == 3 {
		group, whole := texts.DecodeHex(words[1])
		name, too := texts.DecodeHex(words[2])
		if r.Group, r.Name, words, maximum = string(group), string(name), words[:1], maximum[:1]; !whole || !too {
			return r, false
		}
	}
	if len(words) != len(maximum) {
		return r, false
	}
	var n [6]uint64
	for i := range words {
		var err error
		if n[i], err = texts.ParseUpTo(words[i], maximum[i]); err != nil {
			return r, false
		}
	}
	r.Reader, r.Commit = protocol.ExternalSessions+protocol.Session(n[0]), uint8(n[5])
	r.Offsets = Offsets{protocol.TopicID(n[1]), protocol.Partition(n[2]), protocol.Offset(n[3]), protocol.Offset(n[3] + n[4])}
	return r, strings.IndexByte("knfprdsg", byte(r.Kind)) >= 0
}
