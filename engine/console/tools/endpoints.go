package tools

import (
	"cmp"
	"strings"

	"partita/engine/console/shell"
	"partita/engine/kafka/protocol"
)

// ClusterVerbs lists the subcommands of kafka-cluster.
const ClusterVerbs = "cluster-id, list-endpoints, api-versions"

// toolCluster implements kafka-cluster (Kafka's class ClusterTool).
func toolCluster(r *runner, o *options) {
	verb := strings.Join(o.verbs, " ")
	if !listContains(ClusterVerbs, verb) || verb == "" || strings.Contains(verb, ",") {
		r.check(shell.NoOption("kafka-cluster", verb, ClusterVerbs))
	} else if o.has("include-fenced-brokers") && verb != "list-endpoints" {
		r.fail("unrecognized arguments: '--include-fenced-brokers'")
	}
	if r.err != nil {
		return
	}
	switch r.admin(); {
	case r.err != nil:
	case verb == "cluster-id":
		r.say("Cluster ID: " + protocol.ClusterID(cmp.Or(r.script.Cluster, "script")))
	case verb == "list-endpoints":
		r.printEndpoints(o.has("include-fenced-brokers"))
	default:
		r.printAPIs()
	}
}

func (r *runner) printEndpoints(withFenced bool) {
	rows, rackWidth := [][6]string{{"ID", "HOST", "PORT", "RACK", "STATE", "ENDPOINT_TYPE"}}, 0
	for _, b := range r.world.Engine().Brokers(nil) {
		state := "unfenced"
		if b.Fenced {
			state = "fenced"
		}
		if withFenced || !b.Fenced {
			rackWidth = max(rackWidth, len(b.Rack))
			rows = append(rows, [6]string{itoa(int64(b.ID)), brokerHost, brokerPort(b.ID), cmp.Or(b.Rack, "null"), state, "broker"})
		}
	}
	for _, row := range rows {
		for i, width := range [...]int{10, len(brokerHost), 10, cmp.Or(rackWidth, 10), 10, 15} {
			row[i] = padRight(row[i], width)
		}
		r.say(strings.Join(row[:], " "))
	}
}

// toolAPIVersions implements kafka-broker-api-versions.
func toolAPIVersions(r *runner, _ *options) {
	if r.admin(); r.err == nil {
		r.printAPIs()
	}
}

// printAPIs prints the APIs of each broker that is not fenced.
func (r *runner) printAPIs() {
	for _, b := range r.world.Engine().Brokers(nil) {
		if b.Fenced {
			continue
		}
		name := address(b.ID) + " (id: " + itoa(int64(b.ID)) + " rack: " + cmp.Or(b.Rack, "null") + " isFenced: false) -> "
		if code := r.world.Ask(b.ID, &protocol.DescribeCluster{}).Code; code != protocol.None {
			r.say(name + "ERROR: " + defaultErrorText(code))
		} else {
			r.printLines(strings.Split(name+"(\n\t"+strings.Join(APILines(), ",\n\t")+"\n)", "\n"))
		}
	}
}
