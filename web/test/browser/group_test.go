package browser

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// untilShares waits until the group "billing" is stable and its members own the given numbers of partitions, in
// ascending order. Each of the six partitions must have exactly one owner.
func (s *server) untilShares(counts ...int) roomView {
	s.t.Helper()
	return s.untilRoom("main", fmt.Sprint("the members own ", counts), func(v roomView) bool {
		g := v.Groups["billing"]
		owners := map[partition]string{}
		var got []int
		for _, m := range g.Members {
			got = append(got, len(m.Assignment))
			for _, p := range m.Assignment {
				if other := owners[p]; other != "" {
					s.t.Fatalf("%v has two owners, %s and %s", p, other, m.ID)
				}
				owners[p] = m.ID
			}
		}
		slices.Sort(got)
		if g.State != "Stable" || !slices.Equal(got, counts) || len(owners) != 6 {
			return false
		}
		for _, p := range g.Partitions {
			if p.Owner == nil || *p.Owner != owners[p.partition] {
				s.t.Fatalf("%v is in the assignment of member %q, but the group's partition list shows another owner", p.partition, owners[p.partition])
			}
		}
		return true
	})
}

// lag returns the total lag of a group over all its partitions.
func lag(v roomView, group string) (sum int64) {
	for _, p := range v.Groups[group].Partitions {
		sum += p.Lag
	}
	return sum
}

// untilCommitted waits until orders has the given number of records and the group "billing" has no lag.
func (s *server) untilCommitted(records int64) {
	s.t.Helper()
	s.untilRoom("main", strconv.FormatInt(records, 10)+" records are committed", func(v roomView) bool {
		end := int64(0)
		for _, p := range v.Topics["orders"].Partitions {
			end += p.EndOffset
		}
		return end == records && lag(v, "billing") == 0
	})
}

// untilMembers waits until the members of the group "billing" have exactly the given client ids.
func (s *server) untilMembers(names ...string) {
	s.t.Helper()
	s.untilRoom("main", "the members are "+strings.Join(names, ", "), func(v roomView) bool {
		var got []string
		for _, m := range v.Groups["billing"].Members {
			got = append(got, m.ClientID)
		}
		slices.Sort(got)
		return slices.Equal(got, slices.Sorted(slices.Values(names)))
	})
}

// shares returns a JavaScript expression that checks the members of the group "billing" on the stage. It is true when
// they own the given numbers of partitions. Pass the numbers in ascending order.
func shares(counts ...int) string {
	return fmt.Sprintf(`(() => {
		const count = {};
		for (const name of partitaTest.owners()) count[name] = (count[name] ?? 0) + 1;
		return !count[""] && Object.values(count).sort().join(" ") === %q;
	})()`, strings.Trim(fmt.Sprint(counts), "[]"))
}

// seatName returns the name that the seat page shows in its heading.
func (b *tab) seatName() (name string) {
	b.t.Helper()
	b.eval(&name, `document.querySelector("h1").innerText.match(/^You are (.*?)\. /)[1]`)
	return name
}

// untilProcessed waits until a seat has processed exactly n records.
func (b *tab) untilProcessed(n int) {
	b.t.Helper()
	b.until(fmt.Sprint("it has processed ", n), fmt.Sprint(`partitaTest.processed() === `, n))
}

// partitions returns the names of the partitions that the seat page shows.
func (b *tab) partitions() (labels []string) {
	b.t.Helper()
	b.eval(&labels, `[...document.querySelectorAll(".partitions li")].map((p) => p.textContent.split(",")[0])`)
	return labels
}
