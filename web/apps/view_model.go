package apps

// This file defines the JSON that the page draws; web/ui/apps/view-model.ts has the same types. Texts are translatable
// phrases (texts.Say) or sanitized names. A number that is not known is -1.

// App is the picture of one application.
type App struct {
	Label
	// Headline is the most important sentence about the application, and Detail continues it. Both are empty if the
	// headline of the whole cluster matters more.
	Headline string `json:"headline"`
	Detail   string `json:"detail"`

	Nodes     []*Node    `json:"nodes,omitempty"` // sorted by column and row
	Arrows    []*Arrow   `json:"arrows,omitempty"`
	Instances []Instance `json:"instances,omitempty"`
	Internal  []string   `json:"internal,omitempty"` // internal topics that have no node
	Doubts    []string   `json:"doubts,omitempty"`   // sentences about guesses and about missing facts
}

// Label names an application in the list of all applications.
type Label struct {
	ID    string `json:"id"`
	Name  string `json:"name"`
	Kind  string `json:"kind"` // such as "Kafka Streams"
	State State  `json:"state"`
}

// State says how a part of an application is doing.
type State string

// The states, from good to bad.
const (
	Fine     State = "fine"
	Catching State = "catching" // behind, but catching up
	Held     State = "held"     // behind, because a slow task takes the time of the same thread
	Slow     State = "slow"     // behind, and not catching up
	Stopped  State = "stopped"  // nothing processes the records
)

// NodeKind says how a node is drawn.
type NodeKind string

// The kinds of node.
const (
	TopicNode NodeKind = "topic"
	PartNode  NodeKind = "part" // a sub-topology or a connector
	BendNode  NodeKind = "bend" // an empty place that a long arrow passes through
)

// Node is a box in the flow of records.
type Node struct {
	Kind     NodeKind `json:"kind"`
	Role     string   `json:"role,omitempty"`     // such as "source", "repartition" or "4 tasks"
	Name     string   `json:"name,omitempty"`     // the name without the parts that all internal topics share
	Topic    string   `json:"topic,omitempty"`    // the full name of a topic
	Internal bool     `json:"internal,omitempty"` // the application owns the topic
	Hue      int      `json:"hue,omitempty"`      // a part's colour, from 1 to 6
	State    State    `json:"state,omitempty"`
	Note     string   `json:"note,omitempty"` // a few words about the state, or about the content of a topic
	// Bars has the lag of each partition in per cent of a scale that the whole application shares. It is empty for
	// a topic that the application does not read, or that has more than maxBars partitions.
	Bars   []int   `json:"bars,omitempty"`
	Stores []Store `json:"stores,omitempty"`
	Reader *Reader `json:"reader,omitempty"` // set if the topic's reader has no node of its own

	// The node's place in a grid, counted from 0. Records flow towards higher columns.
	Column int `json:"column"`
	Row    int `json:"row"`
	Rows   int `json:"rows"` // the number of rows that the node spans

	index int // the index in App.Nodes
}

// Store is a state store with its changelog.
type Store struct {
	Name    string `json:"name"`
	Topic   string `json:"topic"`
	Records int64  `json:"records"` // an upper bound; see Log.size
	Rate    int64  `json:"rate"`    // records written per second, in thousandths
}

// Reader is a consumer group that reads a topic.
type Reader struct {
	Group string `json:"group"`
	Flow
}

// Flow describes the records that pass an arrow.
type Flow struct {
	Rate  int64  `json:"rate"` // records per second, in thousandths
	Lag   int64  `json:"lag"`  // -1 for records that are written, not read
	State State  `json:"state"`
	Note  string `json:"note,omitempty"` // such as "40 s wait"
}

// Arrow leads from a topic to its reader, or from a writer to a topic.
type Arrow struct {
	Path []int `json:"path"` // indexes into App.Nodes: the first node, the bends and the last node
	Flow
	Guess bool `json:"guess"` // only the names of retry topics suggest the link

	from, to *Node
}

// Instance is a process of an application: an instance of Kafka Streams, or a worker of Kafka Connect. For
// retry topics, an Instance is a consumer group and each Thread is a member.
type Instance struct {
	Name    string   `json:"name"`
	Host    string   `json:"host"`
	State   State    `json:"state"`
	Status  string   `json:"status"`            // such as "stopped 12 s ago"
	Threads []Thread `json:"threads,omitempty"` // empty for an instance that has stopped
	// Moves says where the tasks of a stopped instance went. For a running instance it says where they would go.
	// Title introduces the moves.
	Title string `json:"title"`
	Moves []Move `json:"moves,omitempty"`
	Steps []Step `json:"steps,omitempty"` // the phases since the instance stopped
}

// Thread is a stream thread. A worker of Kafka Connect has a single Thread without a name.
type Thread struct {
	Name    string `json:"name"`
	Active  []Chip `json:"active,omitempty"`
	Standby []Chip `json:"standby,omitempty"`
}

// Chip is the label of a task.
type Chip struct {
	Name  string `json:"name"` // such as "0_2"
	Hue   int    `json:"hue"`
	State State  `json:"state"`
	Lag   int64  `json:"lag"`
	Moved bool   `json:"moved"` // the task has come from an instance that stopped
}

// Move describes tasks that go to the same instance in the same way.
type Move struct {
	Tasks []Chip `json:"tasks"`
	Text  string `json:"text"`  // such as "to b, which has a standby"
	Costs bool   `json:"costs"` // the tasks must restore their state, or have no place to go
}

// Step is one phase of a handover.
type Step struct {
	Name   string `json:"name"`
	Text   string `json:"text"` // the duration; empty for a phase that has not begun
	Ms     int64  `json:"ms"`
	LeftMs int64  `json:"leftMs"` // the expected rest of the phase; 0 if the phase is over or its end is not known
	Now    bool   `json:"now"`    // the phase is not over
}
