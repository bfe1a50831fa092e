package rebalance

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
)

// A shared rebalance is a text that holds all that its replay shows: names, requests and offsets, and no key or value
// of a record. It needs no room, so a link with this text outlives the room.

// SharedMark begins the text of a shared rebalance. The digit is the version of the format.
const SharedMark = "partita rebalance 1\n"

// maxSharedList limits each list in a shared rebalance. maxSharedNumber limits each number, so that sums do not overflow.
const (
	maxSharedList   = 2 * runsKept * 4
	maxSharedNumber = 1 << 53
)

// Share returns the text of a record.
func (h *History) Share(r *Record) string {
	record, short := *r, History{Group: h.Group, partitions: h.partitions}
	record.Handovers = lists.RemoveFunc(append(r.Handovers[:0:0], r.Handovers...), func(x Handover) bool { return x.Partition >= MaxRows })
	record.Handovers = record.Handovers[:min(len(record.Handovers), maxSharedList)]
	for i, left := 0, MaxRows; i < len(h.Topics) && left > 0; i++ {
		t := h.Topics[i]
		t.Partitions = t.Partitions[:min(len(t.Partitions), left)]
		short.Topics, left = append(short.Topics, t), left-len(t.Partitions)
	}
	c := codec{}
	c.history(&short, &record)
	return SharedMark + strings.Join(c.words, " ")
}

// ParseShared reads the result of Share. The history has one record. ParseShared returns nil for any other text.
func ParseShared(text string) *History {
	text, ok := strings.CutPrefix(text, SharedMark)
	c, h := codec{reading: true, words: strings.Fields(text)}, &History{Records: make([]Record, 1)}
	if c.history(h, h.Last()); !ok || c.failed || len(c.words) > 0 || len(h.Last().Causes) == 0 || len(h.Last().Steps) == 0 {
		return nil
	}
	return h
}

// codec writes a history as words, or reads it from words. One walk does both, so the two cannot differ. While it
// writes, it changes nothing.
type codec struct {
	reading, failed bool
	words           []string
	readers         []*Reader // in the order of their first use
}

// word appends a word, or returns the next word.
func (c *codec) word(written string) (read string) {
	switch {
	case !c.reading:
		c.words = append(c.words, written)
		return written
	case len(c.words) == 0:
		c.failed = true
		return ""
	}
	read, c.words = c.words[0], c.words[1:]
	return read
}

// codeNumber handles a number from -1 to limit. An unsigned number begins at 0.
func codeNumber[T ~uint8 | ~uint32 | ~int16 | ~int | ~int32 | ~int64](c *codec, v *T, limit int64) {
	written := max(-1, min(int64(*v), limit)) // A real client can commit any offset.
	n, err := strconv.ParseInt(c.word(strconv.FormatInt(written, 10)), 10, 64)
	if c.reading && (err != nil || n < -1 || n > limit || int64(T(n)) != n) {
		c.failed = true
	} else if c.reading {
		*v = T(n)
	}
}

func codeList[T any](c *codec, list *[]T, code func(item *T)) {
	n := len(*list)
	limit := int64(maxSharedList)
	if c.reading {
		limit = min(limit, int64(len(c.words)))
	}
	if codeNumber(c, &n, limit); c.reading && !c.failed {
		*list = make([]T, max(0, n))
	}
	for i := 0; i < len(*list) && !c.failed; i++ {
		code(&(*list)[i])
	}
}

func (c *codec) flag(v *bool) {
	word := "0"
	if *v {
		word = "1"
	}
	if word = c.word(word); c.reading {
		*v = word == "1"
	}
}

func (c *codec) name(v *string) {
	if word := c.word("x" + texts.EncodeHex(*v)); c.reading {
		bytes, ok := texts.DecodeHex(strings.TrimPrefix(word, "x"))
		*v, c.failed = texts.Name(string(bytes)), c.failed || !ok
	}
}

// reader handles a reader by its number. A reader's first use is followed by its fields. If the parameter needed is
// true, the reader must not be nil.
func (c *codec) reader(v **Reader, needed bool) {
	i := slices.Index(c.readers, *v)
	if i < 0 && *v != nil {
		i = len(c.readers)
	}
	if codeNumber(c, &i, int64(len(c.readers))); i == len(c.readers) {
		r := *v
		if c.reading {
			r = &Reader{}
		}
		c.name(&r.Name)
		codeNumber(c, &r.Kind, int64(Client))
		codeNumber(c, &r.Color, Colors)
		c.readers = append(c.readers, r)
	}
	if c.reading && i >= 0 {
		*v = c.readers[i]
	}
	c.failed = c.failed || needed && *v == nil && c.reading
}

func (c *codec) key(k *Key) {
	codeNumber(c, &k.Topic, 1<<30)
	codeNumber(c, &k.Partition, 1<<30)
}

func (c *codec) run(r *Run, needed bool) {
	codeNumber(c, &r.First, maxSharedNumber)
	codeNumber(c, &r.End, maxSharedNumber)
	c.reader(&r.Reader, needed)
}

func (c *codec) history(h *History, r *Record) {
	c.name(&h.Group)
	codeList(c, &h.Topics, func(t *Topic) {
		codeNumber(c, &t.ID, 1<<30)
		c.name(&t.Name)
		codeList(c, &t.Partitions, func(p *Partition) {
			codeNumber(c, &p.runCount, 1<<30)
			codeList(c, &p.runs, func(run *Run) { c.run(run, true) })
			c.run(&p.run, p.runCount != 0)
		})
	})
	codeNumber(c, &r.Number, 1<<30)
	codeNumber(c, &r.Protocol, int64(Incremental))
	c.flag(&r.Rebalanced)
	codeNumber(c, &r.Began, maxSharedNumber)
	codeList(c, &r.Readers, func(reader **Reader) { c.reader(reader, true) })
	codeList(c, &r.Causes, func(cause *Cause) {
		codeNumber(c, &cause.Kind, int64(Woke))
		c.reader(&cause.Reader, false)
		codeNumber(c, &cause.TimeoutMs, 1<<31-1)
	})
	codeList(c, &r.Handovers, c.handover)
	codeList(c, &r.Steps, c.step)
	if !c.reading || len(c.words) > 0 {
		c.stories(h, r)
		return
	}
	for i := range r.Steps {
		r.Steps[i].Protocol = r.Protocol
	}
}

// stories handles what the replay says about zombies, idle members and migrations. Older links end before this part.
func (c *codec) stories(h *History, r *Record) {
	for _, count := range [...]*int{&h.partitions, &r.Members, &r.MoreIdle, &r.Mix[Eager], &r.Mix[Cooperative], &r.Mix[Incremental]} {
		codeNumber(c, count, 1<<28)
	}
	codeList(c, &r.Idle, func(reader **Reader) { c.reader(reader, true) })
	for i := range r.Causes {
		codeNumber(c, &r.Causes[i].Change, int64(NowDynamic))
		codeNumber(c, &r.Causes[i].Protocol, int64(Incremental))
		c.failed = c.failed || r.Causes[i].Change != NoChange && r.Causes[i].Reader == nil
	}
	for i := range r.Steps {
		codeNumber(c, &r.Steps[i].Protocol, int64(Incremental))
		codeNumber(c, &r.Steps[i].Code, 1<<15-1)
		codeNumber(c, &r.Steps[i].Records, maxSharedNumber)
	}
}

func (c *codec) handover(x *Handover) {
	c.key(&x.Key)
	c.reader(&x.From, false)
	c.reader(&x.To, false)
	codeNumber(c, &x.Resumed, maxSharedNumber)
	codeNumber(c, &x.Offset, maxSharedNumber)
	codeNumber(c, &x.Again, maxSharedNumber)
	codeNumber(c, &x.Missed, maxSharedNumber)
}

func (c *codec) step(s *Step) {
	codeNumber(c, &s.Kind, int64(StepRefused))
	codeNumber(c, &s.At, maxSharedNumber)
	c.reader(&s.Reader, s.Kind != StepTarget)
	c.reader(&s.Missing, false)
	codeNumber(c, &s.State, int64(Silent))
	codeNumber(c, &s.Generation, 1<<31-1)
	for _, flag := range [...]*bool{&s.New, &s.Leader, &s.Committed} {
		c.flag(flag)
	}
	for _, count := range [...]*int{&s.KeyCount, &s.More, &s.Joined, &s.Members} {
		codeNumber(c, count, 1<<30)
	}
	codeList(c, &s.Keys, c.key)
	codeList(c, &s.Rows, func(row *Row) {
		c.key(&row.Key)
		c.reader(&row.Reader, false)
		codeNumber(c, &row.Committed, maxSharedNumber)
		codeNumber(c, &row.End, maxSharedNumber)
		codeNumber(c, &row.runCount, 1<<30)
		codeNumber(c, &row.runEnd, maxSharedNumber)
	})
	c.failed = c.failed || s.KeyCount < len(s.Keys) || s.KeyCount > len(s.Keys) && len(s.Keys) < MaxRows || s.More < 0
}
