//go:build bench

package broker

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// This file is the benchmark of "make bench-wire". It runs every installed client against Partita and against
// other Kafka servers, one after another.
//
// Background load affects runs that are close in time about equally, so compare the ratios within a round. Partita
// runs twice in each round, and the difference between those two runs shows the noise.
//
//	PARTITA_BENCH_ROUNDS=5   number of rounds; the results are medians
//	PARTITA_BENCH_RECORDS=2  millions of 100-byte records per case
//	PARTITA_BENCH_ONLY=franz run only clients and cases whose name contains this text
//	PARTITA_BENCH_PROFILE=f  run only Partita, and write the last server's CPU profile to file f

// figures holds the measurements from one run of a benchmark case.
type figures struct {
	produced, consumed  float64 // records per second
	produceCPU, readCPU float64 // server CPU seconds per million records
	memory              float64 // the server's resident memory, in MiB
}

func (s *benchServer) run(t *testing.T, by *benchClient, c benchCase) (f figures) {
	c.topic = "bench"
	c.records -= c.records % c.clients
	s.createTopic(t, c.topic, benchPartitions)
	million := float64(c.records) / 1e6
	before := s.cpu()
	f.produced = float64(c.records) / by.produce(t, s, &c).Seconds()
	f.produceCPU = (s.cpu() - before).Seconds() / million
	before = s.cpu()
	f.consumed = float64(c.records) / by.consume(t, s, &c).Seconds()
	f.readCPU = (s.cpu() - before).Seconds() / million
	f.memory = s.memory()
	return f
}

// median returns the median of one measurement over all runs. The function parameter "of" selects the measurement.
func median(all []figures, of func(f *figures) float64) float64 {
	list := make([]float64, len(all))
	for i := range all {
		list[i] = of(&all[i])
	}
	slices.Sort(list)
	return (list[(len(list)-1)/2] + list[len(list)/2]) / 2
}

// ratio divides a measurement in a by the same measurement in b for each round, and returns the median of the
// ratios.
func ratio(a, b []figures, of func(f *figures) float64) float64 {
	list := make([]float64, min(len(a), len(b)))
	for i := range list {
		list[i] = of(&a[i]) / of(&b[i])
	}
	slices.Sort(list)
	if len(list) == 0 {
		return math.NaN()
	}
	return (list[(len(list)-1)/2] + list[len(list)/2]) / 2
}

// again is the server name for Partita's second run in a round. The second run measures the noise.
const again = "partita again"

func TestBenchWire(t *testing.T) {
	rounds := envNumber("PARTITA_BENCH_ROUNDS", 3)
	records := int(envNumber("PARTITA_BENCH_RECORDS", 2) * 1e6)
	only := os.Getenv("PARTITA_BENCH_ONLY")
	var cases []benchCase
	for _, size := range []int{100, 1024} {
		for _, clients := range []int{1, 32} {
			for _, acks := range []string{"1", "all"} {
				cases = append(cases, benchCase{size: size, clients: clients, acks: acks, records: records * 100 / max(100, min(size, 400))})
			}
		}
	}
	servers := []string{"partita", "kfake", again}
	for kind := range extraServers {
		servers = append(servers, kind)
	}
	if os.Getenv("PARTITA_BENCH_PROFILE") != "" {
		servers = servers[:1]
	}
	fmt.Println("| client | record, acks, connections | server | produced/s | MB/s | consumed/s | MB/s | CPU s/M produced | CPU s/M consumed | MiB |")
	fmt.Println("|---|---|---|---|---|---|---|---|---|---|")
	for _, by := range benchClients() {
		for _, c := range cases {
			if c.clients > 1 && !by.many || !strings.Contains(by.name+" "+c.String(), only) {
				continue
			}
			t.Run(by.name+" "+c.String(), func(t *testing.T) { benchRow(t, &by, c, servers, int(rounds)) })
		}
	}
	if strings.Contains("latency", only) {
		t.Run("latency", func(t *testing.T) { benchLatency(t, servers, int(rounds)) })
	}
}

// benchRow runs one case on every server and prints the results. It reverses the order of the servers in every
// second round.
func benchRow(t *testing.T, by *benchClient, c benchCase, servers []string, rounds int) {
	all := map[string][]figures{}
	for round := range rounds {
		order := slices.Clone(servers)
		if round%2 == 1 {
			slices.Reverse(order)
		}
		for _, kind := range order {
			touchMemory(t, 4*c.size*c.records)
			s := serveBench(t, strings.TrimSuffix(kind, " again"))
			all[kind] = append(all[kind], s.run(t, by, c))
			s.stop()
		}
	}
	for _, kind := range servers {
		if f := all[kind]; kind != again {
			mb := float64(c.size) / 1e6
			produced, consumed := median(f, ofProduced), median(f, ofConsumed)
			fmt.Printf("| %s | %v | %s | %.0f k | %.0f | %.0f k | %.0f | %.3f | %.3f | %.0f |\n", by.name, c, kind, produced/1e3, produced*mb,
				consumed/1e3, consumed*mb, median(f, ofProduceCPU), median(f, ofReadCPU), median(f, ofMemory))
		}
	}
	for _, other := range servers[1:] {
		b := all[other]
		fmt.Printf("<!-- %s, %v: partita to %s: produced %.2f, consumed %.2f, CPU %.2f and %.2f, memory %.2f -->\n", by.name, c, other,
			ratio(all["partita"], b, ofProduced), ratio(all["partita"], b, ofConsumed), ratio(all["partita"], b, ofProduceCPU),
			ratio(all["partita"], b, ofReadCPU), ratio(all["partita"], b, ofMemory))
	}
}

func ofProduced(f *figures) float64   { return f.produced }
func ofConsumed(f *figures) float64   { return f.consumed }
func ofProduceCPU(f *figures) float64 { return f.produceCPU }
func ofReadCPU(f *figures) float64    { return f.readCPU }
func ofMemory(f *figures) float64     { return f.memory }

// benchLatency measures and prints the latency from producer to consumer for each server, at 1,000 records a
// second.
func benchLatency(t *testing.T, servers []string, rounds int) {
	type pair struct{ p50, p99 time.Duration }
	all := map[string][]pair{}
	for range max(rounds, 3) {
		for _, kind := range servers {
			s := serveBench(t, strings.TrimSuffix(kind, " again"))
			var p pair
			p.p50, p.p99 = s.latency(t, 3)
			all[kind] = append(all[kind], p)
			s.stop()
		}
	}
	fmt.Print("\n| 1,000 records/s, end to end | p50 | p99 |\n|---|---|---|\n")
	for _, kind := range servers {
		list := all[kind]
		slices.SortFunc(list, func(a, b pair) int { return cmp.Compare(a.p50, b.p50) })
		p50 := list[len(list)/2].p50
		slices.SortFunc(list, func(a, b pair) int { return cmp.Compare(a.p99, b.p99) })
		fmt.Printf("| %s | %.3f ms | %.3f ms |\n", kind, p50.Seconds()*1e3, list[len(list)/2].p99.Seconds()*1e3)
	}
}

// envNumber returns the number in an environment variable. If the variable is unset or invalid, it returns the
// given default.
func envNumber(name string, otherwise float64) float64 {
	if n, err := strconv.ParseFloat(os.Getenv(name), 64); err == nil {
		return n
	}
	return otherwise
}
