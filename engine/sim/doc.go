// Package sim is a world around one cluster: an engine, simulated producers and
// consumers, the links between them, and virtual time. Clients from outside, live
// tabs and sockets, may join the same cluster.
//
// A world has no clock. Its owner says how far time may go:
//
//	w := sim.New(sim.Config{Seed: 1, LatencyMs: 20})
//	w.Call(&protocol.CreateTopic{Name: "orders", Partitions: 3}, nil)
//	w.Advance(10_000, 0)
//
// Everything due is done in the order of (time, id), where ids count up as things
// are planned, so the same calls at the same times give the same events, natively
// and in WebAssembly. At equal times the engine's own timers go first.
//
// # Between a client and a broker
//
// A link is one process of a client: its session, and the machine of package client that runs there.
// Whoever restarts gets a new link. The network is all that lies between that client and the brokers:
// latency, faults, who it is, how wrong its clock is. It outlives the process. It has a way to each broker,
// with faults of its own, and on a way a packet travels: one request, or the reply to it. There is no
// connection. A broker that is down answers at once that it broke (engine.ApplyTo), and the client's
// machine leaves that broker alone for a while (client/connections.go).
//
// Clients from elsewhere have real connections, in web/kafka/conn.go, and no link. By its client id each has
// a wire, which is a network, too: the server asks Meets what befalls a request. The tools of a console
// travel nowhere: they ask by Ask, and time stands still meanwhile.
//
// So a fault between a client and a broker is here, in faults.go: link cut, drop, delay and the others of
// script/link.go, where they name a client. What befalls a broker itself is the engine's, and so is what lies
// between two of them, which the engine calls a link: engine/broker_fault.go. A fault that keeps clients from
// connecting concerns all three ways in: send (link.go), brokerUp (web/kafka/conn.go) and Ask
// (engine/broker_ask.go).
//
// # The account of consumers from outside
//
// A ledger counts what simulated consumers process. A room tells the world what it sends to tabs and to Kafka
// clients, and what tabs report (reading.go). Records that a tab has got are a loan until the tab reports on them
// (loan.go, report.go). Kafka clients report nothing (commit.go). Totals counts only what is known, and Doubts counts
// the rest (doubt.go).
//
// # Floors
//
// As in the engine, the files stand on floors, from the ground up: network, names, chronicle, account,
// custody, ledger, consumer and producer, note, link, and on top world and settle. TestFloors in cmd/check has
// a reason for each call that runs upward. What clients do and what happens in the cluster comes in at
// note.go, which hands it on.
//
// The callbacks OnEvent, OnReply, OnFact, OnSent and OnNote are called while the world
// works, in the order in which things happen. They must not call the world's methods
// that change it, and must copy what they keep.
package sim
