package sim

// batchPageSize is the number of batches in a page. Small pages make a snapshot expensive, because it copies the
// list of pages. Large pages make a write expensive, because it copies a shared page. This size balances both
// costs.
const batchPageSize = 128

// batchList is the list of tracked batches of one partition, oldest first. It is copy-on-write: a copy shares each
// page with the original until either list writes to that page.
type batchList struct {
	pages []batchPage // all pages except the last are full
	first int         // number of removed batches at the start of the first page
	n     int
}

type batchPage struct {
	batches []trackedBatch
	own     bool // the page is not shared with a copy
}

// at returns batch i for reading.
func (l *batchList) at(i int) *trackedBatch {
	i += l.first
	return &l.pages[i/batchPageSize].batches[i%batchPageSize]
}

// edit returns batch i for writing.
func (l *batchList) edit(i int) *trackedBatch {
	l.pages[(i+l.first)/batchPageSize].unshare()
	return l.at(i)
}

func (p *batchPage) unshare() {
	if !p.own {
		p.batches, p.own = append(make([]trackedBatch, 0, min(len(p.batches)+4, batchPageSize)), p.batches...), true
	}
}

// insert inserts a batch at index i. It is fast only if i is near the end of the list.
func (l *batchList) insert(i int, h trackedBatch) {
	if l.first+l.n == len(l.pages)*batchPageSize {
		l.pages = append(l.pages, batchPage{own: true})
	}
	last := &l.pages[len(l.pages)-1]
	last.unshare()
	if n := len(last.batches); n == cap(last.batches) {
		room := batchPageSize
		if len(l.pages) == 1 { // grow slowly: most partitions of a large topic have few batches
			room = min(2*n+1, batchPageSize)
		}
		last.batches = append(make([]trackedBatch, 0, room), last.batches...)
	}
	last.batches = append(last.batches, h)
	for j := l.n; j > i; j-- {
		*l.edit(j) = *l.at(j - 1)
		*l.edit(j - 1) = h
	}
	l.n++
}

// dropOldest removes the first n batches.
func (l *batchList) dropOldest(n int) {
	l.first, l.n = l.first+n, l.n-n
	gone := l.first / batchPageSize
	clear(l.pages[:gone])
	l.pages, l.first = l.pages[gone:], l.first%batchPageSize
}

// truncate removes all but the first n batches.
func (l *batchList) truncate(n int) {
	end := l.first + n
	pages := (end + batchPageSize - 1) / batchPageSize
	clear(l.pages[pages:])
	if l.pages, l.n = l.pages[:pages], n; pages > 0 {
		last := &l.pages[pages-1]
		last.batches = last.batches[:end-(pages-1)*batchPageSize]
	}
}

// share returns a copy of the list that shares its pages. If l is itself an unchanged copy, share does not write
// to l. Several goroutines can therefore copy the same snapshot.
func (l *batchList) share() batchList {
	for i := range l.pages {
		if l.pages[i].own {
			l.pages[i].own = false
		}
	}
	return batchList{append(l.pages[:0:0], l.pages...), l.first, l.n}
}
