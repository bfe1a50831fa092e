package cluster

// handler is the Engine as a protocol.Handler. Each method executes the command of the same name and replies, at
// once or later. It is a separate type with no other methods, so that the WebAssembly binary has type metadata
// only for these methods.
type handler Engine
