package orders

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
)

func TestOrderIsWrittenOnce(t *testing.T) {
	brokers, run := startPartita(t)
	run("topic create orders partitions=3")
	run("link drop shop Produce direction=in") // loses the next acknowledgement

	client, err := kgo.NewClient(kgo.SeedBrokers(brokers...), kgo.ClientID("shop"))
	check(t, err)
	defer client.Close()
	order := &kgo.Record{Topic: "orders", Key: []byte("order-1"), Value: []byte("two pizzas")}
	check(t, client.ProduceSync(t.Context(), order).FirstErr())

	run("expect topic orders records=1")
}

// startPartita starts a cluster for one test, checks that its faults fired, and saves the run if the test fails.
func startPartita(t *testing.T) (brokers []string, run func(line string)) {
	server := exec.Command("partita", "serve", "--test")
	server.Stderr = os.Stderr
	out, err := server.StdoutPipe()
	check(t, err)
	check(t, server.Start())
	t.Cleanup(func() {
		server.Process.Kill()
		server.Wait()
	})
	var addresses, url string
	_, err = fmt.Fscanf(out, "ready bootstrap.servers=%s url=%s\n", &addresses, &url)
	check(t, err)

	call := func(method, path, body string) []byte {
		request, err := http.NewRequest(method, url+"/api/rooms/main"+path, strings.NewReader(body))
		check(t, err)
		request.Header.Set("Content-Type", "text/x-partita")
		response, err := http.DefaultClient.Do(request)
		check(t, err)
		defer response.Body.Close()
		text, err := io.ReadAll(response.Body)
		if check(t, err); response.StatusCode != http.StatusOK {
			t.Fatalf("%s", text)
		}
		return text
	}
	t.Cleanup(func() {
		if t.Failed() {
			name := strings.ReplaceAll(t.Name(), "/", "-") + ".partita"
			check(t, os.WriteFile(name, call("GET", "/run", ""), 0o644))
		}
	})
	run = func(line string) { call("POST", "/script", line) }
	t.Cleanup(func() { run("expect fired") })
	return strings.Split(addresses, ","), run
}

func check(t *testing.T, err error) {
	if t.Helper(); err != nil {
		t.Fatal(err)
	}
}
