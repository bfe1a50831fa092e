// Package picture holds what a script has chosen for the picture of its run, with the command "picture". Package
// stage draws the picture. The choices change nothing in the cluster.
package picture

import "slices"

// Parts is a set of the parts of a picture that can be shown or hidden by name.
type Parts uint16

// The single parts, in the order of Names.
const (
	Producers   Parts = 1 << iota
	Hash              // how a producer has computed the partition of its newest record
	Commits           // the committed offsets
	Fetched           // the records that a consumer holds, and its position
	Lag               // the records behind a committed offset
	Keys              // the keys that fill each partition
	Heartbeats        // each member's heartbeats, and the rest of its session
	Requests          // fetched records and replies on their way
	Coordinator       // the group coordinator and its state
	Ribbon            // who read each partition, over time
	Segments          // the files of each log
	Effects           // what consumers did outside the cluster, such as bills
	Legend            // the meaning of boxes and marks
)

// Names has the name of each part in a script. The part of Names[i] is 1<<i.
var Names = [...]string{"producers", "hash", "commits", "fetched", "lag", "keys", "heartbeats", "requests", "coordinator", "ribbon",
	"segments", "effects", "legend"}

// Named returns the part with a name, or 0.
func Named(name string) Parts {
	if i := slices.Index(Names[:], name); i >= 0 {
		return 1 << i
	}
	return 0
}

// Has reports whether the set has any of the given parts.
func (p Parts) Has(parts Parts) bool { return p&parts != 0 }

// Choice is what a script has chosen. With the zero value, the picture decides everything.
type Choice struct {
	Shown, Hidden Parts  // no part is in both sets
	Key           string // the records with this key have an outline; empty: none
	Group         string // the boxes have the colours of this group, unless a viewer chooses another
	Large         bool   // the boxes show key and value, also where they get very little room
}

// Apply returns the parts to draw, if the picture would draw the parts in the parameter needed.
func (c *Choice) Apply(needed Parts) Parts { return needed&^c.Hidden | c.Shown }
