package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"syscall"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/web/monitor/poller/pollertest"
)

// limitedOutput is a writer with a limit in bytes, the field room. A write beyond that limit returns the error
// from the callback full.
type limitedOutput struct {
	bytes.Buffer
	room int
	full func() error
}

func (o *limitedOutput) Write(p []byte) (int, error) {
	n, _ := o.Buffer.Write(p[:min(len(p), o.room-o.Len())])
	if n < len(p) {
		return n, o.full()
	}
	return n, nil
}

// lines returns the number of complete records in the output.
func (o *limitedOutput) lines() int64 { return int64(bytes.Count(o.Bytes(), []byte("\n"))) }

// thousandRecords writes 1000 records to orders-0 and returns an admin client for the cluster.
func thousandRecords(t *testing.T, server string) *kadm.Client {
	t.Helper()
	mustRun(t, server, strings.Repeat("a record of 21 bytes\n", 1000), "produce", "orders", "--partition", "0")
	client, err := kgo.NewClient(kgo.SeedBrokers(server))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return kadm.NewClient(client)
}

// consumeInto reads orders from the beginning as a member of a group.
func consumeInto(ctx context.Context, out io.Writer, server, group string, flags ...string) error {
	p := program{out: out, errors: io.Discard}
	return p.run(ctx, append([]string{"consume", "orders", "--bootstrap-server", server, "--group", group, "--from-beginning"}, flags...)...)
}

// committedOf returns a group's committed offset of orders-0, or 0.
func committedOf(t *testing.T, admin *kadm.Client, group string) int64 {
	t.Helper()
	all, err := admin.FetchOffsets(t.Context(), group)
	if err != nil {
		t.Fatal(err)
	}
	offset, _ := all.Lookup("orders", 0)
	return max(0, offset.At)
}

// TestConsumeCommitsWhatWasWritten simulates a full disk after different numbers of bytes. It checks that the
// committed offset equals the number of complete records in the output.
func TestConsumeCommitsWhatWasWritten(t *testing.T) {
	t.Parallel()
	server := kfakeTarget(t).server
	admin := thousandRecords(t, server)
	for i, c := range []struct {
		room  int
		flags string
	}{
		{0, ""}, {20, ""}, {21, ""}, {5000, ""}, {20_999, ""}, {0, "--max-messages 3"}, {50, "--max-messages 3"},
		{9000, "--format json"}, {9000, "--format full"}, {9000, "--format key"}, {100, `--format %o\n`}, {9000, "--read-committed"},
	} {
		group, out := fmt.Sprint("g", i), &limitedOutput{room: c.room, full: func() error { return syscall.ENOSPC }}
		if err := consumeInto(t.Context(), out, server, group, strings.Fields(c.flags)...); !errors.Is(err, syscall.ENOSPC) {
			t.Errorf("%v: got the error %v, want ENOSPC", c, err)
		}
		if got := committedOf(t, admin, group); got != out.lines() {
			t.Errorf("%v: %d records were written, but the committed offset is %d", c, out.lines(), got)
		}
	}
}

// TestConsumeIntoClosedPipe writes records to a pipe, which then closes. It checks that these records are not
// committed, because the pipe's reader may never have read them.
func TestConsumeIntoClosedPipe(t *testing.T) {
	t.Parallel()
	server := kfakeTarget(t).server
	admin := thousandRecords(t, server)
	if err := consumeInto(t.Context(), &limitedOutput{room: 100, full: func() error { return syscall.EPIPE }}, server, "g"); !errors.Is(err, syscall.EPIPE) {
		t.Errorf("got the error %v, want EPIPE", err)
	}
	if got := committedOf(t, admin, "g"); got != 0 {
		t.Errorf("got the committed offset %d, want 0", got)
	}
	if out := mustRun(t, server, "", "groups", "list", "--state"); !strings.Contains(out, "Empty") {
		t.Errorf("the member did not leave:\n%s", out)
	}
}

// TestConsumeWhileOutputBlocks blocks the output. It checks that the unwritten records are not committed, either
// automatically or after an interrupt. It also checks that the interrupt ends the command.
func TestConsumeWhileOutputBlocks(t *testing.T) {
	t.Parallel()
	server := kfakeTarget(t).server
	admin := thousandRecords(t, server)
	blocked := make(chan int64, 1)
	out := &limitedOutput{room: 10_000}
	out.full = func() error {
		blocked <- out.lines()
		<-t.Context().Done()
		return io.ErrClosedPipe
	}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	ended := make(chan error, 1)
	go func() { ended <- consumeInto(ctx, out, server, "g") }()
	written := <-blocked
	pollertest.Until(t, "an automatic commit", func() bool { return committedOf(t, admin, "g") > 0 })
	interrupt()
	pollertest.Until(t, "the command ends", func() bool { return len(ended) > 0 })
	if got := committedOf(t, admin, "g"); got > written {
		t.Errorf("only %d records were written, but the committed offset is %d", written, got)
	}
}

// TestConsumeDuringRebalance lets a second member join while the first member's output blocks and then fails. It
// checks that the second member starts right after the last written record.
func TestConsumeDuringRebalance(t *testing.T) {
	t.Parallel()
	server := kfakeTarget(t).server
	admin := thousandRecords(t, server)
	blocked, fail := make(chan struct{}), make(chan struct{})
	first := &limitedOutput{room: 21 * 300, full: func() error { close(blocked); <-fail; return syscall.ENOSPC }}
	var second bytes.Buffer
	ended := make(chan error, 2)
	go func() { ended <- consumeInto(t.Context(), first, server, "g") }()
	<-blocked
	go func() {
		ended <- consumeInto(t.Context(), &second, server, "g", "--max-messages", "1", "--format", `%o\n`)
	}()
	pollertest.Until(t, "the second member joins", func() bool {
		groups, _ := admin.DescribeGroups(t.Context(), "g")
		return len(groups["g"].Members) == 2
	})
	close(fail)
	pollertest.Until(t, "both commands end", func() bool { return len(ended) == 2 })
	if second.String() != "300\n" {
		t.Errorf("300 records were written, and the second member began at offset %q", &second)
	}
}
