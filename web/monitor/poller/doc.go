// Package poller implements a room that shows a real Kafka cluster. It draws the state that the cluster reports in
// the same way as a simulated room.
//
// # Requests
//
// One goroutine, the poller, sends the requests for all viewers (poll.go). It polls the visible topics and groups
// about once a second. Without viewers it polls less often, to record the events of the last hour (recent_events.go). The
// poller sends only read-only requests, and package client blocks all other requests at the connection. A hundred
// viewers put the same load on the cluster as one viewer.
//
// # Diagnosis
//
// This package only collects facts; package diagnosis decides what is wrong. A survey reads the progress of all
// groups (survey.go, progress.go), and everything that could not be read becomes a gap (gaps.go). diagnosis_input.go passes
// both to the diagnosis, with the time at which each state began.
//
// # Applications
//
// Package apps infers Kafka Streams, Kafka Connect and retry topics from each survey (apps.go).
//
// # Failures
//
// Package client rejects invalid responses. A panic ends only the current task, not the server (panic_recovery.go).
//
// # Limits
//
// A client sees only states, not the events between them. A change between two polls is reported with the interval
// in which it happened (change_notes.go). Facts that Kafka does not expose are drawn as unknown: the positions and
// heartbeats of consumers, the producers, and the reason why a member left. If the user is not authorized to see
// something, the page says so instead of showing an empty area.
package poller
