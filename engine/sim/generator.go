package sim

import (
	"strconv"
	"strings"

	"partita/engine/client"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// MaxRate is the highest rate of a producer, in thousandths of a record per second.
const MaxRate = 100_000_000

// Generator describes the records that a simulated producer creates.
type Generator struct {
	Topic  string
	Rate   int64    // in thousandths of a record per second; 0 creates no records
	Keys   []string // each record gets a random key from this list (seeded); empty means null keys
	Stem   string   // if set, the prefix of generated keys that rotate through all partitions
	PerTxn int64    // records per transaction; 0 if the caller begins and commits transactions
	Value  string   // template for the value; "{n}" becomes the record number, from 1
	Values []string // if not empty, each record gets a random value from this list (seeded), and Value is not used
}

// restartPacing restarts a producer's record schedule from the current time.
func (p *Producer) restartPacing() {
	p.began, p.count, p.next = p.world.now, 0, -1
	p.world.stirred = true
	p.planNext()
}

func (p *Producer) planNext() {
	if p.Busy() {
		p.next = p.dueAt(p.count + 1)
		if p.world.burstMs > 0 && p.Config().TransactionalID == "" {
			p.next = p.next.Plus((p.world.burstMs - p.next%p.world.burstMs) % p.world.burstMs)
		}
		p.world.eventQueue.add(due{at: p.next, kind: dueGenerate, link: p.link})
	}
}

// dueAt returns when the n-th record since p.began is due, rounded up to a millisecond.
func (p *Producer) dueAt(n int64) protocol.Time {
	return p.began.Plus(protocol.Time((n*1_000_000 + p.gen.Rate - 1) / p.gen.Rate))
}

// dueBy returns how many records are due between p.began and now. It is the inverse of dueAt.
func (p *Producer) dueBy(now protocol.Time) int64 {
	return int64(now-p.began) * p.gen.Rate / 1_000_000
}

// generate creates all records that are due. At a high rate, many are due in the same millisecond.
func (p *Producer) generate(at protocol.Time) {
	if p.next != at {
		return // stale: scheduled before the rate changed
	}
	if p.next = -1; p.world.full {
		return // out of memory: MeasureMemory restarts the producer later
	}
	due := p.dueBy(p.world.now)
	if p.world.cfg.Buffer > 0 && p.machine.Size() > p.world.cfg.Buffer {
		p.count = due // send() would block for memory, so skip the due records
	}
	for transactional := p.Config().TransactionalID != ""; p.count < due; p.count++ {
		if !transactional || p.ensureTransaction(p.world.now) {
			p.makeRecord()
			p.world.work++
		}
	}
	p.link.drain()
	p.planNext()
}

func (p *Producer) makeRecord() {
	now := p.world.now
	p.made++
	if n := len(p.gen.Values); n > 0 {
		p.value.format(p.gen.Values[p.valueChance.Uint64()%uint64(n)], p.made)
	} else if !p.value.increment(p.made) {
		p.value.format(p.gen.Value, p.made)
	}
	e := batch.Entry{Timestamp: int64(p.machine.Wall(now)), Value: p.value.bytes}
	if p.gen.Stem != "" {
		p.key = append(p.key[:0], p.keyInTurn()...)
		e.Key = p.key
	} else if n := len(p.gen.Keys); n > 0 {
		p.key = append(p.key[:0], p.gen.Keys[p.chance.Uint64()%uint64(n)]...)
		e.Key = p.key
	}
	p.world.Spend(int64(len(e.Key)+len(e.Value)) / bytesPerWork)
	p.machine.NotesEachChoice = false
	if p.machine.SendEntry(now, p.gen.Topic, -1, &e) != nil {
		p.failed++
	}
	if p.inTxn++; p.gen.PerTxn > 0 && p.inTxn >= p.gen.PerTxn {
		_ = p.machine.Commit(now) // on an error, ensureTransaction recovers at the next record
	}
}

// ensureTransaction reports whether the producer is in a transaction. If Generator.PerTxn is set, it begins a
// transaction when possible, and aborts the current one after an error.
func (p *Producer) ensureTransaction(now protocol.Time) bool {
	switch state := p.machine.View().State; {
	case state == client.InTransaction:
		return true
	case p.gen.PerTxn == 0:
	case state == client.AbortableError:
		_ = p.machine.Abort(now)
	case state == client.Ready:
		p.inTxn = 0
		return p.machine.Begin(now) == nil
	}
	return false
}

// keyInTurn returns the key of the producer's newest record. The keys rotate so that every partition of the topic gets
// records. They are generated again when partitions are added. Each key that the search tries is a unit of work.
func (p *Producer) keyInTurn() string {
	g := &p.gen
	t, _ := p.world.engine.Topic(g.Topic)
	if count := max(1, int(t.Partitions)); len(g.Keys) != keysEach*count {
		keys, tried := keysOf(g.Stem, count)
		g.Keys, p.world.work = keys, p.world.work+int64(tried)
	}
	return g.Keys[p.made%int64(len(g.Keys))]
}

// keysEach is the number of generated keys per partition. With two keys, the user sees that a partition can hold
// several keys.
const keysEach = 2

// keysOf returns keysEach keys for each partition. It tries stem1, stem2, … in order, and gives each partition the
// first keys that Kafka's default partitioner maps to it. Key i of the result belongs to partition i % partitions.
// The second result is the number of keys tried.
func keysOf(stem string, partitions int) (keys []string, tried int) {
	keys = make([]string, keysEach*partitions)
	for left := len(keys); left > 0; {
		tried++
		key := stem + strconv.Itoa(tried)
		for at := int(protocol.PartitionForKey([]byte(key), int32(partitions))); at < len(keys); at += partitions {
			if keys[at] == "" {
				keys[at] = key
				left--
				break
			}
		}
	}
	return keys, tried
}

// counter is the placeholder for the record's number in Generator.Value.
const counter = "{n}"

// counting holds the value of a producer's last record. The next value differs only in the record number, usually
// in its last digit. Incrementing the number in place takes a tenth of the time of formatting the value again.
type counting struct {
	bytes  []byte
	ends   []int // end index of each number in bytes
	digits int   // length of each number
	n      int64 // the current record number; 0 before the first record
}

// increment updates the stored value in place, from record n-1 to record n. It returns false if the stored value
// is not for record n-1, or if n needs one more digit. The caller must then call the method format.
func (c *counting) increment(n int64) bool {
	if c.n == 0 || n != c.n+1 {
		return false
	}
	c.n = n
	for _, end := range c.ends {
		i := end - 1
		for c.bytes[i] == '9' {
			if c.bytes[i] = '0'; i == end-c.digits {
				return false
			}
			i--
		}
		c.bytes[i]++
	}
	return true
}

// format builds the value of record n from the template.
func (c *counting) format(template string, n int64) {
	c.n, c.bytes, c.ends = n, c.bytes[:0], c.ends[:0]
	for {
		text, rest, found := strings.Cut(template, counter)
		if c.bytes, template = append(c.bytes, text...), rest; !found {
			return
		}
		start := len(c.bytes)
		c.bytes = strconv.AppendInt(c.bytes, n, 10)
		c.ends, c.digits = append(c.ends, len(c.bytes)), len(c.bytes)-start
	}
}
