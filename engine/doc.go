// Package engine is the map of everything that runs both in a web page and on a server. It has no code.
//
// No package below this folder uses a clock, a goroutine, I/O or randomness other than its seed. So one script gives
// one run, byte for byte, natively and in WebAssembly. Each folder imports only folders above it in this list:
//
//	base      helpers that know nothing of Kafka: texts, lists, sizes, regular expressions
//	kafka     Kafka's formats and rules that need no cluster: batches, logs, requests, settings, assignors
//	kernel    what the parts of a cluster share: the clock, timers, random numbers, events and replies
//	group     the group coordinator: rebalances, members and committed offsets
//	cluster   brokers, replicas, the controller and transactions, as one state machine
//	client    the producer and the consumer
//	sim       virtual time, the network, faults and simulated programs
//	explain   what is wrong, why it happened, what helps, and the frame that a page draws
//	script    the language in which every action is one line
//	console   what a terminal adds to the language: a shell and Kafka's command-line tools
//	course    lessons, their grader, and the checks for their authors
//	room      the sessions of pages that share one world, saved runs, and the editor's checks
//	simtest   the search for random runs in which the cluster breaks a guarantee
//
// Begin with package cluster. Its documentation, and that of package group, follows requests through the code.
//
// # The project's own words
//
//   - A world is one cluster with its simulated clients, its network and its clock.
//   - A room is a world with the sessions of the pages that show it.
//   - A seat is a browser tab that is a consumer.
//   - A frame is the data for one picture. The stage is that picture.
//   - A figure is a world that is embedded in somebody's text.
//   - A story is a list of steps. A step is some lines of script, and the caption that describes their result.
//   - A night is an incident that a learner must solve.
//   - A trouble is an ongoing problem that harms a user of the cluster.
//   - The ledger counts the records that were processed, lost, skipped or processed twice.
//   - A digest is a hash of all events of a run.
//   - The swarm is the set of seeded random runs of package simtest.
//   - The referee is Apache Kafka 4.4, which does the same work as Partita in the conformance tests.
package engine
