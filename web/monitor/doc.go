// Package monitor is the folder of everything that connects to a real Kafka cluster as a client.
package monitor
