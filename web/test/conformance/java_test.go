package conformance

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// testTimeout is the longest time that a test waits for anything.
const testTimeout = 3 * time.Minute

// installHint is added to error messages about a missing program.
const installHint = `"make test-kafka" installs it`

// jarList is the path of the file that lists Apache Kafka's jars and their hashes.
var jarList = filepath.Join("testdata", "jars.sha256")

// classpath returns the Java class path with all jars in testdata/jars.sha256. cmd/check/install.sh downloads the
// jars and verifies their hashes.
var classpath = sync.OnceValues(func() (string, error) {
	if _, err := exec.LookPath("java"); err != nil {
		return "", fmt.Errorf("Java is missing: %s", installHint)
	}
	return installedJars("apache-kafka", jarList, installHint)
})

// installedJars returns the class path of the jars in a list of hashes. name is the folder into which
// cmd/check/install.sh has copied the jars. hint says how to install them.
func installedJars(name, hashes, hint string) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	list, err := os.ReadFile(hashes)
	if err != nil {
		return "", err
	}
	var jars []string
	for line := range strings.Lines(string(list)) {
		jar := filepath.Join(cache, "partita", name, strings.Fields(line)[1])
		if _, err := os.Stat(jar); err != nil {
			return "", fmt.Errorf("a jar is missing: %s (%w)", hint, err)
		}
		jars = append(jars, jar)
	}
	return strings.Join(jars, string(os.PathListSeparator)), nil
}

// java returns a command that runs a Java class with Apache Kafka's jars. The JVM flags favor fast startup and low
// memory use.
func java(ctx context.Context, class string, args ...string) (*exec.Cmd, error) {
	path, err := classpath()
	if err != nil {
		return nil, err
	}
	return javaWith(ctx, path, class, args...), nil
}

// javaWith is like java, but takes the class path.
func javaWith(ctx context.Context, path, class string, args ...string) *exec.Cmd {
	flags := []string{"-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto", "-Xlog:disable",
		"-Dorg.slf4j.simpleLogger.defaultLogLevel=error"}
	if archive := classArchive(); archive != "" {
		if _, err := os.Stat(archive); err == nil {
			flags = append(flags, "-XX:SharedArchiveFile="+archive)
		}
	}
	return exec.CommandContext(ctx, "java", slices.Concat(flags, []string{"-cp", path, class}, args)...)
}

// classArchive returns the path of the JVM's class data archive for Kafka's tools, which halves their startup
// time. The archive is stored in the same folder as the jars. Java ignores an archive from another Java version or
// from other jars.
var classArchive = sync.OnceValue(func() string {
	cache, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	version, err := exec.Command("java", "-version").CombinedOutput()
	if err != nil {
		return ""
	}
	list, err := os.ReadFile(jarList)
	if err != nil {
		return ""
	}
	return filepath.Join(cache, "partita", "apache-kafka", fmt.Sprintf("classes-%.8x.jsa", sha256.Sum256(append(version, list...))))
})

// createClassArchive creates the class data archive if it is missing. It runs kafka-configs, because that tool
// loads the most classes. Errors are ignored, because the archive is only an optimization.
var createClassArchive = sync.OnceFunc(func() {
	archive := classArchive()
	if _, err := os.Stat(archive); archive == "" || err == nil {
		return
	}
	a, err := theApache()
	if err != nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
	defer cancel()
	cmd, err := java(ctx, tools["kafka-configs"], "--bootstrap-server", a.addr, "--describe", "--entity-type", "brokers", "--entity-default")
	if err != nil {
		return
	}
	made := fmt.Sprintf("%s.%d", archive, os.Getpid()) // use a temporary name: another test run may create the archive too
	cmd.Args = slices.Insert(cmd.Args, 1, "-XX:ArchiveClassesAtExit="+made)
	if cmd.Run() == nil {
		os.Rename(made, archive)
	}
	os.Remove(made)
})

// tools maps the name of each Kafka shell script to the Java class that the script runs.
var tools = map[string]string{
	"kafka-topics":                 "org.apache.kafka.tools.TopicCommand",
	"kafka-configs":                "org.apache.kafka.tools.ConfigCommand",
	"kafka-acls":                   "org.apache.kafka.tools.AclCommand",
	"kafka-console-producer":       "org.apache.kafka.tools.ConsoleProducer",
	"kafka-console-consumer":       "org.apache.kafka.tools.consumer.ConsoleConsumer",
	"kafka-console-share-consumer": "org.apache.kafka.tools.consumer.ConsoleShareConsumer",
	"kafka-consumer-groups":        "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
	"kafka-share-groups":           "org.apache.kafka.tools.consumer.group.ShareGroupCommand",
	"kafka-groups":                 "org.apache.kafka.tools.GroupsCommand",
	"kafka-producer-perf-test":     "org.apache.kafka.tools.ProducerPerformance",
	"kafka-consumer-perf-test":     "org.apache.kafka.tools.ConsumerPerformance",
	"kafka-transactions":           "org.apache.kafka.tools.TransactionsCommand",
	"kafka-leader-election":        "org.apache.kafka.tools.LeaderElectionCommand",
	"kafka-reassign-partitions":    "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
	"kafka-get-offsets":            "org.apache.kafka.tools.GetOffsetShell",
	"kafka-delete-records":         "org.apache.kafka.tools.DeleteRecordsCommand",
	"kafka-metadata-quorum":        "org.apache.kafka.tools.MetadataQuorumCommand",
	"kafka-log-dirs":               "org.apache.kafka.tools.LogDirsCommand",
	"kafka-cluster":                "org.apache.kafka.tools.ClusterTool",
	"kafka-dump-log":               "org.apache.kafka.tools.DumpLogSegments",
	"kafka-features":               "org.apache.kafka.tools.FeatureCommand",
	"kafka-broker-api-versions":    "org.apache.kafka.tools.BrokerApiVersionsCommand",
}

// printed holds a tool's standard output, standard error and exit status.
type printed struct {
	out, errs string
	status    int
}

// tool runs one of Kafka's command-line tools against a cluster and waits for it to exit.
func tool(t testing.TB, at *target, input, name string, args ...string) printed {
	t.Helper()
	createClassArchive()
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	cmd, err := java(ctx, tools[name], append([]string{"--bootstrap-server", at.addr}, args...)...)
	if err != nil {
		t.Fatal(err)
	}
	var out, errs bytes.Buffer
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(input), &out, &errs
	err = cmd.Run()
	if ctx.Err() != nil {
		t.Fatalf("%s %s timed out against %s\n%s%s", name, strings.Join(args, " "), at.name, out.String(), errs.String())
	}
	if _, exited := err.(*exec.ExitError); err != nil && !exited {
		t.Fatal(err)
	}
	return printed{out.String(), errs.String(), cmd.ProcessState.ExitCode()}
}
