// Package batch reads and writes Kafka's RecordBatch, message format v2 (KIP-98).
//
// The engine treats a batch as opaque bytes. It reads the 61-byte header, and sets the base offset and the
// partition leader epoch, which the CRC does not cover. It stores the rest unchanged. Records are decoded only on
// demand.
//
// Input is never trusted. Malformed input results in one of this package's errors and never in a panic, except in
// functions that require a batch that has passed Parse.
//
// Returned slices alias the input. Functions that write work like append: they take a slice and return the
// extended slice. A caller that reuses its buffers therefore does not allocate per record.
package batch
