package client

import (
	"slices"
	"strings"

	"partita/engine/kafka/assignor"
)

// AssignorClasses replaces the short names in a comma-separated list of assignors with Java's class names.
func AssignorClasses(list string) string {
	names := strings.Split(list, ",")
	for i, name := range names {
		if at := slices.Index(assignors, name); at >= 0 {
			names[i] = "org.apache.kafka.clients.consumer." + [...]string{"Range", "RoundRobin", "Sticky", "CooperativeSticky"}[at] + "Assignor"
		}
	}
	return strings.Join(names, ",")
}

// setAssignors parses a comma-separated list of assignor names or Java class names.
func (c *ConsumerConfig) setAssignors(value string) error {
	var list []string
	for _, name := range strings.Split(value, ",") {
		name = strings.TrimSpace(name)
		if class, ok := strings.CutSuffix(strings.TrimPrefix(name, "org.apache.kafka.clients.consumer."), "Assignor"); ok {
			name = strings.ToLower(strings.Replace(class, "eS", "e-S", 1)) // CooperativeSticky becomes cooperative-sticky
		}
		if _, ok := assignor.Named(name); !ok {
			return (&option{name: "partition.assignment.strategy"}).invalidValueError(value, "String must be one of: "+strings.Join(assignors, ", "))
		}
		list = append(list, name)
	}
	c.Assignors = list
	return nil
}
