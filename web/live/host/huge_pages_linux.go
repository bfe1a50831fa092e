package host

import (
	"sync/atomic"
	"syscall"
	"unsafe"
)

// lastAsked is the address of the huge page that was requested last. The next allocation is often in the same
// page, and then needs no system call.
var lastAsked atomic.Uintptr

// inLargePages asks the kernel to use huge pages for the capacity of b. The pages can also cover neighboring
// memory, which is harmless. Errors are ignored, because the request is only a hint.
func inLargePages(b []byte) {
	start := uintptr(unsafe.Pointer(unsafe.SliceData(b)))
	end := (start + uintptr(cap(b)) + largePage - 1) &^ (largePage - 1)
	start &^= largePage - 1
	if end-start == largePage && lastAsked.Swap(start) == start {
		return
	}
	syscall.Syscall(syscall.SYS_MADVISE, start, end-start, syscall.MADV_HUGEPAGE)
}
