package sim

import (
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
)

// This file has the console's producer, which sends the records that users type.

const consoleName = "console"

// ConsoleConfig returns the default settings of the console's producer.
func ConsoleConfig() client.ProducerConfig {
	cfg := client.DefaultProducerConfig()
	cfg.ClientID = consoleName
	return cfg
}

// sendProcess names the process of the console's producer that Send uses.
const sendProcess = "send"

// Send writes one record with the console's producer. A nil key or value is null. If p is -1, the partitioner
// chooses the partition. The parameter at is the timestamp, or -1 for the client's clock.
func (w *World) Send(topic string, p protocol.Partition, key, value []byte, at int64) error {
	producer, err := w.StartConsole(sendProcess, ConsoleConfig())
	if err != nil {
		return err
	}
	return w.SendBy(producer, topic, p, key, value, at)
}

// maxConsoleProducers limits the processes of the console's producer that still have records to send.
const maxConsoleProducers = 256

// StartConsole returns the console's producer for the named process. An empty name starts a new process each time.
// Each process chooses its own sticky partition, as each kafka-console-producer does.
//
// The world keeps only the newest producer open, and replaces it after topics have changed so that its metadata is
// fresh. The name of a process seeds its partitioner, so a replacement chooses the same partition again.
func (w *World) StartConsole(process string, cfg client.ProducerConfig) (*Producer, error) {
	if w.console != nil && !w.consoleStale && process != "" && process == w.consoleProcess {
		return w.console, nil
	}
	if w.consoles >= maxConsoleProducers {
		return nil, texts.Refusal(texts.Say("Too many producers are still sending their records. Let some time pass, then try again."))
	}
	if w.console != nil {
		w.retire(w.console)
	}
	seed := w.made + 1
	if process != "" && process != sendProcess {
		seed = 0
		for i := range len(process) {
			seed = seed*31 + uint64(process[i])
		}
	}
	w.console, w.consoleProcess, w.consoleStale = w.newSeededProducer(cfg, nil, seed, true), process, false
	w.console.byHand = true
	w.consoles++
	return w.console, nil
}

// ByHand reports whether p is a process of the console's producer.
func (w *World) ByHand(p *Producer) bool { return p.byHand }
