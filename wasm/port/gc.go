//go:build js && wasm

package port

import "runtime"

// Collect runs the garbage collector if the heap has grown enough since the last collection (see growth). A
// collection takes about 5 to 15 ms, so call Collect while the page is not waiting for a frame.
//
// Go's automatic collector would spread the work over a second or more. Pointer writes are several times slower
// during that time, and the engine falls behind at a million records per second. So the page's worker sets a high
// GOGC, and the automatic collector runs only if a single call allocates a lot.
//
// Small heaps are collected earlier, which takes 1 or 2 ms. This makes the browser optimize the collector's code.
// Otherwise the first collection of a large heap would take three times as long.
//
// Collect reports whether the heap is full. The module allows 1 GiB of memory (see cmd/bundle), and the program
// ends when it needs more.
func Collect() (full bool) {
	runtime.ReadMemStats(&memory)
	if memory.HeapAlloc >= min(heap+growth(heap)+heapSpare, max(heap, maxHeap)+fullSpare) {
		reserveMemory()
		runtime.GC()
		runtime.ReadMemStats(&memory)
		heap = memory.HeapAlloc
	}
	return heap > maxHeap
}

// growth returns the number of bytes by which a heap can grow before it is collected.
func growth(heap uint64) uint64 {
	if heap < smallHeap {
		return heap / 4
	}
	return min(heap/2, maxGrowth)
}

// reserveMemory allocates one large block that covers the heap's growth until the next collection. The next
// collection frees the block for reuse. Without this, Go would request memory in many small amounts. The browser
// pauses the program for some milliseconds on each request, whatever its size.
func reserveMemory() {
	if next := growth(memory.HeapAlloc); memory.HeapIdle < next {
		block = make([]byte, next)
		block = nil
	}
}

// Heap sizes, in bytes.
const (
	smallHeap = 64 << 20
	maxGrowth = 128 << 20
	maxHeap   = 640 << 20
	heapSpare = 1 << 20 // extra growth allowed, so that a tiny heap is not collected often
	// A full heap is collected again after it has grown by this much, to find out whether space is free again.
	fullSpare = 1 << 16
)

var (
	memory runtime.MemStats
	heap   uint64 // heap size in bytes after the last collection
	block  []byte // a global, so that the compiler keeps the allocation
)
