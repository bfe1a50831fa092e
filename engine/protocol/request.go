package protocol

// Request is who asks for something, and where. It is handed on to whoever has to know, and
// kept with what waits.
type Request struct {
	Token      Token
	From       Session
	Broker     int32 // that was asked; 0: whichever is right
	ThrottleMs int32 // how long its session is throttled for it
	Unserved   Code  // why the broker cannot answer about the group that it is for
}

// Dispatch calls the method of h that is named like the command.
func Dispatch(c Command, h Handler, r Request) { c.dispatch(h, r) }
