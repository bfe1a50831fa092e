package tools

import (
	"cmp"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/console/shell"
)

// Endpoint is a broker as DescribeCluster lists it.
type Endpoint struct {
	ID     int32  // the broker's id
	Rack   string // empty if the broker has no rack
	Fenced bool   // the controller considers the broker dead
}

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
	switch c, id, list := r.endpoints(o.has("include-fenced-brokers")); {
	case r.err != nil:
	case verb == "cluster-id":
		r.say("Cluster ID: " + id)
	case verb == "list-endpoints":
		r.printEndpoints(list)
	default:
		c.printAPIs(list)
	}
}

func (r *runner) endpoints(fenced bool) (c *admin, id string, list []Endpoint) {
	if c = r.admin(); r.err != nil {
		return c, "", nil
	}
	id, list, err := r.Cluster.Endpoints(fenced)
	c.failOnError("", err)
	return c, id, list
}

func (r *runner) printEndpoints(list []Endpoint) {
	rows, hostWidth, rackWidth := [][6]string{{"ID", "HOST", "PORT", "RACK", "STATE", "ENDPOINT_TYPE"}}, 0, 0
	for _, b := range list {
		address, state := r.Cluster.Address(b.ID), "unfenced"
		if b.Fenced {
			state = "fenced"
		}
		colon := strings.LastIndexByte(address, ':')
		host := strings.Trim(address[:max(0, colon)], "[]")
		hostWidth, rackWidth = max(hostWidth, len(host)), max(rackWidth, len(b.Rack))
		rows = append(rows, [6]string{itoa(int64(b.ID)), host, address[colon+1:], cmp.Or(b.Rack, "null"), state, "broker"})
	}
	for _, row := range rows {
		for i, width := range [...]int{10, hostWidth, 10, cmp.Or(rackWidth, 10), 10, 15} {
			row[i] = padRight(row[i], width)
		}
		r.say(strings.Join(row[:], " "))
	}
}

// toolAPIVersions implements kafka-broker-api-versions.
func toolAPIVersions(r *runner, _ *options) {
	c, _, list := r.endpoints(false)
	c.printAPIs(list)
}

func (c *admin) printAPIs(brokers []Endpoint) {
	for _, b := range brokers {
		name := c.r.Cluster.Address(b.ID) + " (id: " + itoa(int64(b.ID)) + " rack: " + cmp.Or(b.Rack, "null") + " isFenced: " + strconv.FormatBool(b.Fenced) + ") -> "
		if list, err := c.r.Cluster.APIs(b.ID); err != nil {
			c.r.say(name + "ERROR: " + texts.Plain(err.Error()))
		} else {
			c.r.printLines(strings.Split(name+"(\n\t"+strings.Join(apiLines(list), ",\n\t")+"\n)", "\n"))
		}
	}
}
