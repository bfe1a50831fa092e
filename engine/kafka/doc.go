// Package kafka is the folder of Kafka's formats and rules that need no cluster.
package kafka
