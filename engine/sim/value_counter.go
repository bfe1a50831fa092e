package sim

import "strconv"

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
		i := indexCounter(template)
		c.bytes = append(c.bytes, template[:i]...)
		if i == len(template) {
			return
		}
		start := len(c.bytes)
		c.bytes = strconv.AppendInt(c.bytes, n, 10)
		c.ends, c.digits = append(c.ends, len(c.bytes)), len(c.bytes)-start
		template = template[i+len(counter):]
	}
}

func indexCounter(s string) int {
	for i := 0; i+len(counter) <= len(s); i++ {
		if s[i:i+len(counter)] == counter {
			return i
		}
	}
	return len(s)
}
