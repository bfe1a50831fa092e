// Package importer writes a script that rebuilds a real Kafka cluster in the playground. It sends only read requests.
package importer
