package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// sampleProtocol is the source of a minimal package protocol.
const sampleProtocol = `package protocol

type Reply struct{ Code int16 }

type (
	// Join is sent by tabs.
	//wire:11 tabs
	Join struct {
		Group, Member string
		Parts         []Part
		Into          *JoinReply ` + "`wire:\"-\"`" + `
	}

	Part struct {
		Number int32
		Seen   [][]int64
	}

	//wire:11 tabs
	JoinReply struct{ Generation int32 }

	//wire:19 runs
	Create struct{ Name string }

	Crash struct{ Broker int32 }
)

func (*Join) about()   {}
func (*Create) about() {}
func (*Crash) about()  {}
`

// messagesWith replaces one piece of text in sampleProtocol and runs the generator on the result.
func messagesWith(t *testing.T, old, new string) (*messages, error) {
	t.Helper()
	if !strings.Contains(sampleProtocol, old) {
		t.Fatalf("sampleProtocol does not contain %q", old)
	}
	root := t.TempDir()
	dir := filepath.Join(root, "engine", "kafka", "protocol")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "command.go"), []byte(strings.Replace(sampleProtocol, old, new, 1)), 0o644); err != nil {
		t.Fatal(err)
	}
	all, err := readMessages(newLoader(root))
	if err == nil {
		_, err = all.files()
	}
	return all, err
}

// TestVersionsFollowTheFields checks the version hashes for browser tabs and for saved runs. Each hash must change
// if and only if the encoding of its messages changes.
func TestVersionsFollowTheFields(t *testing.T) {
	was, err := messagesWith(t, "", "")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		old, new   string
		tabs, runs bool
	}{
		{"Group, Member string", "Group, Member, Zone string", true, true},
		{"Group, Member string", "Member, Group string", true, true},
		{"Group, Member string", "Group string", true, true},
		{"Number int32", "Number int16", true, true},
		{"[][]int64", "[]int64", true, true},
		{"tabs.\n\t//wire:11", "tabs.\n\t//wire:12", true, true},
		{"Generation int32", "Generation, Epoch int32", true, false},
		{"Code int16", "Code int32", true, false},
		{"Name string", "Name []byte", false, true},
		{"Broker int32", "Broker int64", false, false},
		{"is sent by tabs", "joins", false, false},
		{"Into ", "Into, Spare ", false, false},
	} {
		now, err := messagesWith(t, c.old, c.new)
		if err != nil {
			t.Fatal(err)
		}
		if tabs, runs := now.tabVersion() != was.tabVersion(), now.runVersion() != was.runVersion(); tabs != c.tabs || runs != c.runs {
			t.Errorf("after the change to %q: tab version changed = %v, run version changed = %v; the test case expects otherwise", c.new, tabs, runs)
		}
	}
}

// TestWrongMessagesAreRefused checks that an invalid message definition causes an error that names the struct and
// the fix.
func TestWrongMessagesAreRefused(t *testing.T) {
	for _, c := range [][3]string{
		{"19 runs", "19 run", `protocol.Create: //wire:19 run is wrong. Write`},
		{"19 runs", "256 runs", `protocol.Create: //wire:256 runs is wrong. Write`},
		{"19 runs", "11 runs", "protocol.Join: Create has key 11 too. Choose"},
		{"11 tabs\n\tJoinReply", "11 runs\n\tJoinReply", "protocol.JoinReply: only tabs get replies"},
		{"11 tabs\n\tJoinReply", "0 tabs\n\tJoinReply", "key 0 means no body"},
		{"func (*Create) about() {}", "", "protocol.Create: only commands and replies have a //wire: line. If this is a command, give it a method about"},
		{"Number int32", "Number int", "protocol.Part.Number: the codec cannot write a int. Use"},
		{"[][]int64", "[]map[string]int64", "protocol.Part.Seen: the codec cannot write"},
		{" `wire:\"-\"`", "", "protocol.Join.Into: the codec cannot write"},
		{"Broker int32", "Broker map[int32]string", "protocol.Crash: the size of m.Broker cannot be counted"},
	} {
		if _, err := messagesWith(t, c[0], c[1]); err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("with %q instead of %q: got the error %v, want the text in the test case", c[1], c[0], err)
		}
	}
}
