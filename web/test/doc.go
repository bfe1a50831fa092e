// Package test is the folder of the tests that use a whole server: in browsers, beside Apache Kafka, and under attack.
package test
