package host

// largePage is the huge page size of most processors, in bytes.
const largePage = 2 << 20

// minHugePageAllocation is the smallest allocation for which the function Memory requests huge pages, in bytes.
const minHugePageAllocation = 32 << 10

// Memory allocates an empty slice with the given capacity for storing records. It requests huge pages for large
// slices, because stored records always use new memory. Mapping that memory in 4 kB pages would cost more CPU time
// than all other work for a record.
func Memory(size int) []byte {
	b := make([]byte, 0, size)
	if size >= minHugePageAllocation {
		inLargePages(b)
	}
	return b
}
