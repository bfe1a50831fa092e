package simtest

import (
	"fmt"
	"testing"
)

// TestTraces prints the traces in WebAssembly, so that TestSameInWebAssembly can compare them with the native
// traces.
func TestTraces(*testing.T) { fmt.Print(traces()) }
