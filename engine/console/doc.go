// Package console adds a shell and Kafka's command-line tools to the script language.
package console
