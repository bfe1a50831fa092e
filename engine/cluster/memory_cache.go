package cluster

// sizeCache caches the total size in bytes of many objects of one kind, indexed by id. Only new or changed objects are
// measured again, because there can be hundreds of thousands. Code that changes an object must call touch; Check
// detects a missing call.
type sizeCache struct {
	bytes   int64
	each    []int64  // size of each object; -size-1 if it has changed since it was measured
	changed []uint32 // ids of the objects that have changed
}

// touch marks an object as changed or removed, so that sum measures it again.
func (t *sizeCache) touch(id uint32) {
	if int(id) < len(t.each) && t.each[id] >= 0 {
		t.each[id] = -t.each[id] - 1
		t.changed = append(t.changed, id)
	}
}

// sum returns the total size of the first n objects. It measures only the new and changed objects.
func (t *sizeCache) sum(n int, holds func(id int) int64) int64 {
	for _, id := range t.changed {
		now := holds(int(id))
		t.bytes += now + t.each[id] + 1
		t.each[id] = now
	}
	t.changed = t.changed[:0]
	for id := len(t.each); id < n; id++ {
		now := holds(id)
		t.bytes += now
		t.each = append(t.each, now)
	}
	return t.bytes
}

// findUntouched finds a missing call of touch. It returns the id of an object with an outdated cached size, or -1.
func (t *sizeCache) findUntouched(holds func(id int) int64) int {
	for id, bytes := range t.each {
		if bytes >= 0 && bytes != holds(id) {
			return id
		}
	}
	return -1
}
