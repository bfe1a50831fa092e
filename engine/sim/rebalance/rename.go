package rebalance

import "cmp"

// Rename replaces the name of a tab in the present and in the past, because a name can be offensive. It adds a
// number if another consumer has the new name. Clones keep the old name.
func (h *History) Rename(name, to string) {
	for n, wanted := 2, to; h.Consumer(to) != nil; n++ {
		to = wanted + " " + number(n)
	}
	var renamed *Reader
	swap := func(r **Reader) {
		if *r != nil && (*r).Name == name && (*r).Kind == Tab {
			*r = cmp.Or(renamed, &Reader{Name: to, Kind: Tab, Color: (*r).Color})
			renamed = *r
		}
	}
	if who := h.Consumer(name); who != nil && who.Kind == Tab {
		swap(&who.Reader)
		h.consumerAt[to] = h.consumerAt[name]
		delete(h.consumerAt, name)
		h.setExpelled(who, who.expelledID)
	}
	editCopy(&h.members, func(m *member) {
		swap(&m.reader)
		swap(&m.stop.Reader)
	})
	editCopy(&h.Topics, func(t *Topic) {
		editCopy(&t.Partitions, func(p *Partition) {
			swap(&p.last)
			swap(&p.due.Reader)
			swap(&p.run.Reader)
			editCopy(&p.Spans, func(s *Span) { swap(&s.Reader) })
			editCopy(&p.runs, func(r *Run) { swap(&r.Reader) })
		})
	})
	editCopy(&h.Records, func(r *Record) {
		swap(&r.WaitedFor)
		swap(&r.HeldUpBy)
		editCopy(&r.Readers, swap)
		editCopy(&r.Causes, func(c *Cause) { swap(&c.Reader) })
		editCopy(&r.Handovers, func(x *Handover) {
			swap(&x.From)
			swap(&x.To)
			swap(&x.Via)
			editCopy(&x.Repeats, func(run *Run) { swap(&run.Reader) })
		})
		editCopy(&r.Idle, swap)
		editCopy(&r.Zombies, func(z *Zombie) { swap(&z.Reader) })
		editCopy(&r.Steps, func(s *Step) {
			swap(&s.Reader)
			swap(&s.Missing)
			editCopy(&s.Rows, func(row *Row) { swap(&row.Reader) })
		})
	})
}

// editCopy replaces a list with an edited copy, because clones of a history share their lists.
func editCopy[T any](list *[]T, edit func(*T)) {
	*list = append((*list)[:0:0], *list...)
	for i := range *list {
		edit(&(*list)[i])
	}
}
