package protocol

// Request identifies the sender of a command and the broker that received it. The engine passes it to the handler
// and stores it with delayed operations.
type Request struct {
	Token Token
	From  Session
	// Broker is the broker that received the command. With 0, the engine picks the right broker for the command.
	Broker     int32
	ThrottleMs int32 // how long the session is throttled because of this request
	Unserved   Code  // the error to return if this broker cannot serve the request's group
}

// Dispatch calls the method of h that has the same name as the command's type.
func Dispatch(c Command, h Handler, r Request) { c.dispatch(h, r) }
