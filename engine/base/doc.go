// Package base is the folder of helpers that know nothing of Kafka.
package base
