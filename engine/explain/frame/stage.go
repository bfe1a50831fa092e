package frame

// Stage is a picture that package stage has laid out for one size. It is empty unless the viewer has asked for one.
// Positions are in CSS pixels from the top left corner. The page chooses colours and fonts, and places nothing.
type Stage struct {
	Width, Height int32
	View          string // "topic" or "brokers"
	Liked         int32  // the height at which the picture shows everything well, for a figure
	Group         string // the group whose colours the boxes have; empty if the cluster has none
	// Title and Detail are the headline. Title is empty if Frame.Headline has more important news.
	Title, Detail string
	Why           string  // the argument of a "why" question about the headline; may be empty
	Names         []Named // the consumers that the headline can mention
	Summary       string  // the picture in words, for a screen reader
	Shapes        []Shape // in painting order
	Controls      []Control
	Strips        []Strip
	Handles       []Handle
	Conditions    []Condition // what a user can change in a comparison of the protocols

	Actions     []Action // the buttons below the picture; the first is the next step
	More        []Action // the menu behind those buttons
	Switch      []Action // the buttons of the switch at the right
	Parts       []Action // the entries of the menu "Show"; Chosen is true for a part that is drawn
	SwitchLabel string
	Rebalance   int32 // the number of the rebalance that is replayed or compared; 0: the picture shows the present
	Shared      bool  // the replay comes from a link, so the picture has no present
	// Work is a question that the page must ask its room again and again, until the answer is empty. The room then
	// completes the picture. It is empty if the picture is complete.
	Work        string
	Step, Steps int32 // the step of a replay, from 1, and their number
	StepMs      int32 // the time that a reader needs for the headline of that step, in ms
	Talk        Talk
}

// Talk leads a speaker through the demo of a live room. It has no stops in any other picture.
type Talk struct {
	Stops []Action // the parts of the talk; a stop whose picture cannot be shown now has no Value
	Stop  int32    // the present stop, as an index into Stops
	Back  Action   // shows the picture before this one, and never runs a line; without a Value, no such picture exists
	Next  Action   // without a Value, its label says what the talk waits for
}

// Condition is a list from which a user chooses one value.
type Condition struct {
	Label  string
	Hint   string // one sentence that explains the condition; may be empty
	Values []Action
}

// Strip says where consecutive records of a partition are drawn. A row with a gap has two strips.
type Strip struct {
	Log         uint16 // index into Frame.Logs
	X, Y, W, H  int32  // the place of the boxes
	Top, Bottom int32  // the whole row, with its offsets and the lines of groups
	Pitch       int32  // the distance from one box to the next
	First       int64  // the offset whose box begins at X
}

// Handle is an offset that a user can drag: a group's committed offset, or a consumer's position.
type Handle struct {
	Mark     uint16 // index into Frame.Marks
	Position bool
	Offset   int64
	X, Y     int32
	Warning  string // says why Kafka will refuse a new offset; may be empty
}

// Named is a consumer's name with its colour.
type Named struct {
	Name  string
	Color uint8 // from 1 to 8
}

// Shape is one element of a Stage.
type Shape struct {
	// ID is unique within its layer, and the same in the next frame. A record and the number above it have no ID. Form
	// and Offset identify them, and Offset is their text if Text is empty. So a row that has scrolled has nearly the same bytes, and costs little traffic.
	ID     string
	Offset int64
	// About names the thing that the shape stands for: a kind and its names, separated by tabs, such as
	// "log\torders\t0". The page's thingOf lists the kinds. A record is about its layer's partition.
	About string
	Layer string // the ID of the FormLayer that holds the shape; empty: none
	Form  Form
	Look  Look
	Color uint8 // the colour of a consumer, from 1 to 8; 0: none
	Under uint8 // for LookTwice, the colour of the consumer that processed the record first
	X, Y  int32
	W, H  int32
	Shift int32 // for FormLayer, how far its shapes are moved to the right
	Text  string
	Key   string // the key of a record, which only FormRecord and FormFlight show
	Size  int32  // the size of the font; 0: the usual size
}

// Form is the geometry of a Shape.
type Form uint8

// The values of Form.
const (
	FormBox      Form = iota // a rectangle, with Text in its centre
	FormRecord               // a large box of a record, with Key above Text
	FormText                 // Text begins at X, is centred on Y, and is at most W wide; if H is not 0, it wraps within that height
	FormCentered             // like FormText, and centred on X
	FormRight                // like FormText, and ends at X
	FormLine                 // a line from X, Y to X+W, Y+H
	FormCurve                // like FormLine, and horizontal at both ends
	FormArrow                // like FormLine, with a head at its end, which points to the side only if H is 0
	FormHook                 // an arrow that runs to the right by W, and then down by H
	FormBracket              // a line from X, Y to X+W, Y, whose ends turn up by H
	FormPointer              // a triangle with its tip at X, Y and the height H
	FormLayer                // a rectangle that clips its shapes; their X and Y count from its corner
	FormDiamond              // a diamond with its centre at X, Y and the height H
	FormFlight               // a dot with Text at X, Y, or with a Size a record's box; it moves by W, H in the next FlightMs
)

// FlightMs is the wall-clock time for which a FormFlight says where it goes. It is longer than the time between two
// frames, so that a late frame does not stop the dot.
const FlightMs = 160

// Look is the meaning of a Shape. Each look has one meaning on every page.
type Look uint8

// The values of Look.
const (
	LookPlain       Look = iota // ordinary text, or a layer
	LookStrong                  // a heading or a label
	LookFaint                   // less important text, or the line of a lane
	LookAlert                   // text about something that is wrong
	LookName                    // a consumer's name in its colour
	LookOnColor                 // text on a consumer's colour
	LookCode                    // a computation, such as a hash
	LookTray                    // the background of a partition's records
	LookTrack                   // the background of a group's line
	LookWaiting                 // a record that is not processed yet
	LookWorking                 // a record that a consumer processes right now
	LookProcessed               // a record in the colour of the consumer that processed or fetched it
	LookEarlier                 // a record that the group has passed, by a consumer that is not known
	LookTwice                   // a record that was processed twice
	LookMissed                  // a record that was skipped, or committed and never processed
	LookMarker                  // the marker that ends a transaction
	LookRemoved                 // an offset whose record was compacted or deleted
	LookUnreadable              // a record at or above the high watermark
	LookOffline                 // a record on a broker that does not answer
	LookDiverged                // a follower's record that the leader does not have
	LookLost                    // a record that the log has lost, or that was deleted before a group read it
	LookNext                    // the place of the next record
	LookOutline                 // the outline of the user's record, or of the records with a chosen key
	LookCommitted               // the committed offset
	LookStart                   // the committed offset at which a new reader began
	LookWatermark               // the high watermark
	LookPosition                // the offset that a consumer fetches next
	LookTaken                   // records that a consumer has fetched and not processed
	LookPending                 // records whose fate is open, such as those of an open transaction
	LookSettled                 // records of a committed transaction, or acknowledged records
	LookHarm                    // records with another fault, which a label names
	LookLag                     // records that wait in a partition
	LookWire                    // joins a program to a partition that it writes or reads
	LookBlocked                 // a wire to a partition leader that does not answer
	LookWindow                  // a producer or a consumer
	LookTitleBar                // the head of a window
	LookBar                     // a window that has only its head
	LookStopped                 // a program or a broker that has closed, crashed or frozen
	LookFrame                   // the frame around the consumers of a group
	LookChosenFrame             // the frame of the group whose colours the boxes have, among several
	LookSlip                    // an effect outside the cluster, such as a bill
	LookExtraSlip               // an effect that was repeated
	LookPanel                   // the group coordinator, or the effects of a group
	LookCountdown               // the rest of the time for which a group waits for a member
	LookReads                   // a time in which a consumer read a partition
	LookBusy                    // a time in which a partition's consumer did not poll
	LookNoReader                // a time in which a partition had no reader
	LookPaper                   // the background of a label on the ribbon
	LookEvent                   // the time of an event
	LookRequest                 // a request or a reply
	LookLater                   // a request or a reply of another step of a replay
	LookStep                    // the present step of a replay
	LookBroker                  // a broker that runs
	LookLeader                  // the replica that leads a partition
	LookFollower                // any other replica
	LookReply                   // a broker's reply to a producer
)

// Looks is the number of looks.
const Looks = int(LookReply) + 1

// Control is a place on a Stage that can be pressed. With several actions it opens a menu. Without an action it opens
// the details of the thing that it is about.
type Control struct {
	ID         string
	About      string // see Shape.About; may be empty
	List       string // controls of the same list share one stop of the Tab key; may be empty
	Icon       string // the visible text, such as "×"; empty: the control is transparent
	OnColor    bool   // the icon stands on a consumer's colour
	Label      string // the name for screen readers, and the title of the menu
	X, Y, W, H int32
	Actions    []Action
}

// Action is a button or an entry of a menu.
type Action struct {
	Kind   ActionKind
	Label  string
	Hint   string // one sentence that explains the action; may be empty
	Value  string
	Next   string // for ActionRun, the scene to show afterwards; may be empty
	Chosen bool   // in a switch, the present choice
}

// ActionKind says what the page does with the Value of an Action.
type ActionKind uint8

// The values of ActionKind.
const (
	ActionRun     ActionKind = iota // run the script lines; a guest does not get this action
	ActionShow                      // ask for this scene, or for "SCENE GROUP"; see stage.View
	ActionWhy                       // ask this "why" question
	ActionShare                     // ask this question, and copy a link that holds the answer
	ActionInspect                   // open the details of this thing; see Shape.About
	ActionSave                      // offer the picture as a file
	ActionTab                       // open a tab that is a consumer
)
