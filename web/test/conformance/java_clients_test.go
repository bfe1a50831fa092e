package conformance

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"partita/web/site/page"
)

// clientsDiffer lists the known cases in which Kafka's Java clients get a different result or exception from
// Partita, with the reasons. Differences at the protocol level are listed on the page /differences instead.
var clientsDiffer = []struct {
	why string
	of  []page.Difference
}{
	{"a name that no setting of brokers has is refused: nothing would go by it", []page.Difference{
		{What: "Settings: BROKER SET no.such.thing=x", Kafka: "*=null} *no.such.thing=null]", Here: "*Cannot update these configs dynamically: [no.such.thing]*"},
	}},
	{"there is no tiered storage, and copying is not throttled", []page.Difference{
		{What: "Settings: names", Kafka: "*remote.storage.enable*", Here: "[cleanup.policy*unclean.leader.election.enable]"},
	}},
	{"nobody collects clients' metrics, so they have no settings", []page.Difference{
		{What: "Settings: CLIENT_METRICS *", Kafka: "*=null} *", Here: "InvalidRequestException: *"},
	}},
	{"there are no loggers whose level one could set", []page.Difference{
		{What: "Cluster: settings of every kind", Kafka: "*BROKER_LOGGER*", Here: "[ConfigResource(type=BROKER, name='101')]"},
		{What: "Settings: a logger's level that is none", Kafka: "*Logger kafka.server does not exist!}", Here: "*Unknown resource type 8}"},
	}},
	{"the controllers' quorum can change", []page.Difference{
		{What: "Cluster: features", Kafka: "*transaction.version*", Here: "*kraft.version*"},
	}},
	{"the controllers are inside the engine, and nobody can speak to them", []page.Difference{
		{What: "Cluster: controllers' listeners", Kafka: "[[CONTROLLER]]", Here: "[]"},
		{What: "Cluster: a controller *", Kafka: "UnsupportedVersionException: Cluster doesn't support *", Here: "UnsupportedVersionException: The node does not support *"},
	}},
	{"brokers come and go by script", []page.Difference{
		{What: "Cluster: unregister a broker that is not there", Kafka: "BrokerIdNotRegisteredException*", Here: "UnsupportedVersionException*"},
	}},
	{"Partita has no delegation tokens", []page.Difference{
		{What: "Cluster: *delegation token*", Kafka: "UnsupportedByAuthenticationException*", Here: "UnsupportedVersionException*"},
	}},
	{"brokers alone write the markers that end a transaction", []page.Difference{
		{What: "Transactions: abort*", Kafka: "*", Here: "UnsupportedVersionException: The node does not support WRITE_TXN_MARKERS"},
	}},
}

// TestJavaClients runs the Java programs in testdata/clients against Apache Kafka and Partita. Each step must have
// the same result on both, including exception messages. Set PARTITA_ACT to run only one part.
func TestJavaClients(t *testing.T) {
	t.Parallel()
	classes := compileJava(t, filepath.Join("testdata", "clients"))
	a, err := theWorker()
	if err != nil {
		t.Fatal(err)
	}
	p, err := startPartita()
	if err != nil {
		t.Fatal(err)
	}
	var said [2]map[string]string
	var wait sync.WaitGroup
	for i, at := range []*target{{name: nameApache, addr: a.addr}, p} {
		wait.Go(func() { said[i] = clientSteps(t, at, classes) })
	}
	wait.Wait()
	var listed []page.Difference
	for _, d := range clientsDiffer {
		listed = append(listed, d.of...)
	}
	compareObservations(t, said[0], said[1], listed)
	t.Logf("%d steps", len(said[0]))
}

// compileJava compiles the Java files in a folder and returns the output folder. It uses the compiler module of
// the Java runtime, so no JDK is needed.
func compileJava(t *testing.T, from string) (to string) {
	t.Helper()
	sources, err := filepath.Glob(filepath.Join(from, "*.java"))
	if err != nil || len(sources) == 0 {
		t.Fatal(err, sources)
	}
	path, err := classpath()
	if err != nil {
		t.Fatal(err)
	}
	return compileWith(t, path, sources...)
}

// compileWith compiles Java files with a class path, and returns the folder of the classes.
func compileWith(t *testing.T, path string, sources ...string) (to string) {
	t.Helper()
	to = t.TempDir()
	compiler := javaWith(timeoutContext(t), path, "-m", slices.Concat([]string{"jdk.compiler/com.sun.tools.javac.Main", "-proc:none", "-nowarn", "-cp", path, "-d", to}, sources)...)
	if text, err := compiler.CombinedOutput(); err != nil {
		t.Fatalf("compiling the Java client failed: %v\n%s", err, text)
	}
	return to
}

// clientSteps runs the Java clients against a cluster and returns the result of each step, by step name.
func clientSteps(t *testing.T, at *target, classes string) map[string]string {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	clients, err := java(ctx, "Main", at.addr, os.Getenv("PARTITA_ACT"))
	if err != nil {
		t.Error(err)
		return nil
	}
	clients.Args[slices.Index(clients.Args, "-cp")+1] += string(filepath.ListSeparator) + classes
	var out, errs bytes.Buffer
	clients.Stdout, clients.Stderr = &out, &errs
	if err := clients.Run(); err != nil {
		t.Errorf("the Java clients failed against %s: %v\n%s%s", at.name, err, out.String(), errs.String())
	}
	steps := map[string]string{}
	for line := range strings.Lines(out.String()) {
		what, came, _ := strings.Cut(strings.TrimSpace(line), "\t")
		steps[what] = came
	}
	return steps
}
