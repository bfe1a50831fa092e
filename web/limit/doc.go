// Package limit admits everything that guests send to a server: HTTP requests, WebSocket packets, Kafka requests and
// the runs that a class submits. The transports read through this package, so a handler needs no limits of its own.
//
// The door knows the sender of every byte as a Guest: an address, and a browser or Kafka user at that address. It
// has three budgets, whose sizes are in Budgets:
//
//   - Memory. Every byte of a request counts in the connection's Account, from its arrival until the request is
//     answered. All protocols share this budget. Answers counts the responses that clients have not read yet.
//   - Processor time. Work waits in a Queue, which divides the time equally among addresses, and then among the
//     people at one address. A Limiter bounds a rate, such as script lines or requests to a real cluster.
//   - People. Places limits connections, rooms and seats. PendingConns limits the connections of unknown senders.
//
// When a budget is used up, the guests that use the most wait or are disconnected first. Presenters are counted
// separately from participants at the same address. Every refusal is an error whose text is written for the guest,
// and is counted for the metrics.
//
// Door.Listen and Door.Handler bound HTTP requests, and Socket bounds WebSocket packets. The table in packet.go has
// the maximum size of each packet type. Package broker bounds the decoded size of a request with package lengths.
package limit
