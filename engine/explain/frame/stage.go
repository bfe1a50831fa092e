package frame

// Stage is a picture that package stage has laid out for one size. It is empty unless the viewer has asked for one.
// Positions are in CSS pixels from the top left corner. The page chooses colours and fonts, and places nothing.
type Stage struct {
	Width, Height int32
	Group         string // the group that the picture shows; empty if the cluster has none
	// Title and Detail are the headline. Title is empty if Frame.Headline has more important news.
	Title, Detail string
	Why           string  // the argument of a "why" question about the headline; may be empty
	Names         []Named // the consumers that the headline can mention
	Topic         string  // the heading above the picture
	Caption       string  // the sentence that says how to read the picture
	Legend        []Shape // the marks that the picture uses now, each with its meaning as Text
	Summary       string  // the picture in words, for a screen reader
	Shapes        []Shape // in painting order
	Controls      []Control
	Actions       []Action // the buttons below the picture; the first is the next step
	More          []Action // the menu behind those buttons
	Switch        []Action // the buttons of the switch at the right
	SwitchLabel   string
	Rebalance     int32 // the number of the rebalance that is replayed or compared; 0: the picture shows the present
	Shared        bool  // the replay comes from a link, so the picture has no present
	// Work is a question that the page must ask its room again and again, until the answer is empty. The room then
	// completes the picture. It is empty if the picture is complete.
	Work        string
	Step, Steps int32 // the step of a replay, from 1, and their number
}

// Named is a consumer's name with its colour.
type Named struct {
	Name  string
	Color uint8 // from 1 to 6
}

// Shape is one element of a Stage.
type Shape struct {
	// ID is unique within its layer, and the same in the next frame. A record has no ID and no Text: Offset is both. So
	// a row that has scrolled has nearly the same bytes, and costs little traffic.
	ID     string
	Offset int64
	Layer  string // the ID of the FormLayer that holds the shape; empty: none
	Form   Form
	Look   Look
	Color  uint8 // a consumer's colour, from 1 to 6; 0: none
	Under  uint8 // for LookTwice, the colour of the consumer that processed the record first
	X, Y   int32
	W, H   int32
	Shift  int32 // for FormLayer, how far its shapes are moved to the right
	Text   string
}

// Form is the geometry of a Shape.
type Form uint8

// The values of Form.
const (
	FormBox      Form = iota // a rectangle, with Text in its centre
	FormText                 // Text begins at X, is centred on Y, and is at most W wide
	FormCentered             // like FormText, and centred on X
	FormRight                // like FormText, and ends at X
	FormLine                 // a line from X, Y to X+W, Y+H
	FormCurve                // like FormLine, and horizontal at both ends
	FormArrow                // like FormLine, with a head at its end
	FormPointer              // a triangle with its tip at X, Y and the height H
	FormLayer                // a rectangle that clips its shapes; their X and Y count from its corner
)

// Look is the meaning of a Shape. Each look has one meaning on every page.
type Look uint8

// The values of Look.
const (
	LookPlain       Look = iota // ordinary text, or a layer
	LookStrong                  // a heading or a caption
	LookFaint                   // less important text, or the line of a lane
	LookAlert                   // text about a partition that nobody reads
	LookName                    // a consumer's name in its colour
	LookOnColor                 // text on a consumer's colour
	LookWaiting                 // a record that is not processed yet
	LookProcessed               // a record in the colour of the consumer that processed or fetched it
	LookEarlier                 // a record that the group has passed, by a consumer that is not known
	LookTwice                   // a record that was processed twice
	LookMissed                  // a record that was skipped, or committed and never processed
	LookNoRecord                // an offset without a record for consumers
	LookCommitted               // the committed offset
	LookStart                   // the committed offset at which a new reader began
	LookWire                    // joins a consumer to a partition that it reads
	LookWindow                  // a consumer
	LookTitleBar                // the head of a consumer's window
	LookBar                     // the head of a window that has nothing below it
	LookStopped                 // a consumer that has closed, crashed or frozen
	LookIdle                    // a consumer without partitions, in a list
	LookCoordinator             // the group coordinator
	LookReads                   // a time in which a consumer read a partition
	LookBusy                    // a time in which a partition's consumer did not poll
	LookNoReader                // a time in which a partition had no reader
	LookEvent                   // the time of an event
	LookLag                     // records that wait in a partition
	LookRequest                 // a request or a reply
	LookLater                   // a request or a reply of another step of a replay
	LookStep                    // the present step of a replay
)

// Control is a place on a Stage that can be pressed. With several actions it opens a menu.
type Control struct {
	ID         string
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
	ActionInspect                   // open the details of the member with this member id
	ActionTab                       // open a tab that is a consumer
)
