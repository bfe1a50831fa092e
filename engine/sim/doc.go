// Package sim simulates a world around one cluster: an engine, producers and consumers, the network between them,
// and virtual time. External clients (browser tabs and real Kafka clients) can join the same cluster.
//
// A world has no clock. The caller advances its time:
//
//	w := sim.New(sim.Config{Seed: 1, LatencyMs: 20})
//	w.Call(&protocol.CreateTopic{Name: "orders", Partitions: 3}, nil)
//	w.Advance(10_000, 0)
//
// Scheduled actions run in the order of their time, and then in the order of scheduling. At equal times the
// engine's own timers run first. So the same calls at the same times produce the same events, natively and in
// WebAssembly.
//
// # Between a client and a broker
//
// A link is one process of a client: a session, and a state machine from package client. A restarted client gets a
// new link. A network holds the client's latency, faults, principal and clock skew, and survives restarts. It has
// one way (a route with its own faults) to each broker. A packet is one request or one response on a way.
// Connections are not simulated. A broker that is down returns a connection error at once (cluster.ApplyTo), and
// the client then backs off from that broker (client/connections.go).
//
// External Kafka clients have real connections (web/broker/conn.go) and no link. Each client id has a wire, which
// also holds a network. The server calls DecideFate to apply that network's faults to a request. The console's
// tools use no network: they call Ask, and no virtual time passes during the call.
//
// Faults between a client and a broker are therefore in this package, in faults.go. These are link cut, drop,
// delay and the other commands of script/link.go, when they name a client. Faults of a broker, or between two
// brokers, are in engine/cluster/broker_fault.go; the engine also calls that route a link. A fault that stops clients from
// connecting must cover all three entry points: send (client_connection.go), brokerUp (web/broker/conn.go) and Ask
// (engine/cluster/sync_request.go).
//
// # Accounting for external consumers
//
// A ledger counts the records that simulated consumers process. A room also reports to the world which records it
// sends to tabs and Kafka clients, and which records the tabs have processed (external_reads.go). Records sent to a tab
// are a loan until the tab reports on them (unreported_records.go, tab_report.go). Kafka clients report nothing (commit.go). Totals
// counts only known outcomes, and Doubts counts the rest (uncertain_records.go).
//
// # Layers
//
// As in the engine, the files form layers. From the bottom up: network, names, event history, account, custody,
// ledger, consumer and producer, note, link, and finally world and settle. All facts of clients and all events of the
// cluster enter through event_dispatch.go, which dispatches them.
//
// The world calls the callbacks OnEvent, OnReply, OnFact, OnSent and OnNote synchronously, in the order in which
// things happen. A callback must not call methods that change the world, and must copy any data that it keeps.
package sim
