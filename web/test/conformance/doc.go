// Package conformance contains only tests, which compare Partita with Apache Kafka. They run an Apache Kafka broker
// next to a Partita server and check the following:
//
//   - Kafka's own tools print the same output for both.
//   - The Java clients can share groups with tabs and with kcat. They get the same results and exceptions from
//     both, in steps that range from creating a topic to misusing a transaction.
//   - The replay of a rebalance has its requests in the order in which Java consumers send them to Apache Kafka.
//   - The pauses of "Compare the protocols" equal those of Java consumers at Apache Kafka. "make bench-pauses" measures them.
//   - The statements about Kafka in the course's lessons are true. The tests try them on Apache Kafka or look them
//     up in its classes.
//   - A Kafka Streams, a Connect and a Spring application are killed and restarted, and give the same output at both.
//     "make test-slow-applications" runs that test.
//   - The examples of the page /docs/testing pass, and save their run when they fail.
//   - A workload generated from a seed has the same visible results on both. The page /differences lists the
//     exceptions and their reasons. An unlisted difference fails the test, and so does a listed difference that no
//     longer occurs.
//
// "make test-kafka" installs Java and Apache Kafka and runs these tests. If either is missing, each test fails
// with a message that says so.
package conformance
