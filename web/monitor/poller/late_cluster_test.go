package poller

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kfake"

	"partita/engine/explain/frame"
	"partita/engine/room"
	"partita/web/monitor/client"
	"partita/web/monitor/poller/pollertest"
)

// TestClusterComesLater checks that a room can start before its cluster. The room reports that the cluster does
// not respond, and shows the cluster once it is up. It must not announce each broker as new.
func TestClusterComesLater(t *testing.T) {
	t.Parallel()
	port, err := pollertest.ReservePort()
	if err != nil {
		t.Fatal(err)
	}
	options := client.Options{Servers: []string{fmt.Sprint("127.0.0.1:", port)}, Timeout: pollertest.WaitTimeout, Only: client.Looking}
	if _, err := client.Dial(t.Context(), client.Options{Servers: options.Servers, Timeout: time.Second}); err == nil {
		t.Fatal("Dial succeeded on a closed port, want an error")
	}
	options.Later = true
	cluster, err := client.Dial(t.Context(), options)
	if err != nil {
		t.Fatal(err)
	}
	r, err := New(t.Context(), cluster, Config{Log: slog.New(slog.DiscardHandler), Seats: Seats{Group: "billing", Topics: []string{"orders"}}})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Stop()
	headline := func() (text string, topics, notes int) {
		r.Picture(24, func(f *frame.Frame) { text, topics, notes = f.Headline.Text, len(f.Topics), len(f.Notes) })
		return text, topics, notes
	}
	if text, _, _ := headline(); !strings.Contains(text, "does not answer yet") || !strings.Contains(r.Trouble(), "no broker answers") {
		t.Errorf("before the cluster is up, got headline %q and error %q, want \"does not answer yet\" and \"no broker answers\"", text, r.Trouble())
	}
	broker, err := kfake.NewCluster(kfake.Ports(port), kfake.SeedTopics(3, "orders"))
	if err != nil {
		t.Fatal(err)
	}
	defer broker.Close()
	v := pollertest.Enter(t, r, room.RoleViewer, room.Owner, "")
	pollertest.Until(t, "the cluster is shown", func() bool {
		v.Pull("orders")
		_, topics, _ := headline()
		return topics == 1 && r.Trouble() == ""
	})
	if text, _, notes := headline(); notes > 0 || strings.Contains(text, "answer") {
		t.Errorf("after the cluster is up, got headline %q and %d notes, want no \"does not answer\" and no notes", text, notes)
	}
}
