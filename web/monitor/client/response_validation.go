package client

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/batch"
)

// This file validates the numbers in every response before the client library or Partita uses them. It rejects
// only values that no correct broker can send. It does not check:
//
//   - consistency between two responses, because the cluster can change between them;
//   - committed offsets and the assignments of classic groups, because brokers store whatever clients send.

const (
	// maxOffset is the largest accepted offset. JavaScript numbers are exact up to this value, and sums of
	// offsets do not overflow.
	maxOffset = 1 << 53
	// maxPartition is the largest accepted partition number.
	maxPartition = 1<<20 - 1
	// maxThrottleMs is the largest accepted throttle time, in milliseconds.
	maxThrottleMs = 3_600_000
)

// valueRange is the inclusive range of valid values for a field. Kafka uses -1 for "none".
type valueRange struct{ minimum, maximum int64 }

// limits maps kmsg field names to their valid range. A field name has the same meaning in all responses. For a
// slice, the range applies to each element.
var limits = func() map[string]valueRange {
	all := map[string]valueRange{}
	set := func(l valueRange, names ...string) {
		for _, name := range names {
			all[name] = l
		}
	}
	set(valueRange{0, maxPartition}, "Partition", "Partitions")
	set(valueRange{-1, maxOffset}, "Offset", "OldStyleOffsets", "BaseOffset", "FirstOffset", "StartOffset", "EndOffset", "LogStartOffset", "LogEndOffset",
		"HighWatermark", "LastStableOffset", "CurrentTxnStartOffset")
	set(valueRange{-1, math.MaxInt32}, "NodeID", "ControllerID", "Leader", "LeaderID", "PreferredReadReplica", "HeartbeatIntervalMillis")
	set(valueRange{-1, math.MaxInt32}, "Replicas", "ISR", "OfflineReplicas", "AddingReplicas", "RemovingReplicas", "EligibleLeaderReplicas", "LastKnownELR")
	set(valueRange{-1, math.MaxUint16}, "Port")
	set(valueRange{-1, maxThrottleMs}, "ThrottleMillis")
	set(valueRange{0, math.MaxInt16}, "ApiKey")
	return all
}()

// checkAnswer returns an error if a decoded response has impossible values.
func checkAnswer(a kmsg.Response) error {
	if err := checkNumbers(reflect.ValueOf(a), "", valueRange{}); err != nil {
		return err
	}
	switch a := a.(type) {
	case *kmsg.MetadataResponse:
		return checkMetadata(a)
	case *kmsg.FetchResponse:
		for i := range a.Topics {
			for j := range a.Topics[i].Partitions {
				if err := checkBatches(a.Topics[i].Partitions[j].RecordBatches); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// checkNumbers recursively checks that all integers in v are within their limits. name and l are the name and
// limit of the field that holds v.
func checkNumbers(v reflect.Value, name string, l valueRange) (err error) {
	switch v.Kind() {
	case reflect.Int16, reflect.Int32, reflect.Int64:
		if n := v.Int(); n < l.minimum || n > l.maximum {
			return fmt.Errorf("%s is %d", name, n)
		}
	case reflect.Pointer:
		return checkNumbers(v.Elem(), name, l)
	case reflect.Slice:
		for i := 0; i < v.Len() && err == nil; i++ {
			err = checkNumbers(v.Index(i), name, l)
		}
	case reflect.Struct:
		// A task offset comes from a client and is never used here. Kafka Streams sends the largest int64 for "unknown".
		if v.Type() == reflect.TypeFor[kmsg.TaskOffset]() {
			return nil
		}
		for _, f := range checkedFields(v.Type()) {
			if err := checkNumbers(v.Field(f.index), f.name, f.limit); err != nil {
				return err
			}
		}
	}
	return err
}

// checkedField is a struct field that checkNumbers visits, because it has a limit or contains structs.
type checkedField struct {
	index int
	name  string
	limit valueRange
}

var checkedFieldsOf sync.Map // cache: reflect.Type to []checkedField

func checkedFields(t reflect.Type) (list []checkedField) {
	if known, ok := checkedFieldsOf.Load(t); ok {
		return known.([]checkedField)
	}
	// In requests and committed offsets, check only partition numbers. Clients can choose all other numbers
	// freely.
	onlyPartitions := strings.Contains(t.Name(), "Request") || t == reflect.TypeFor[kmsg.OffsetFetchResponseTopicPartition]() ||
		t == reflect.TypeFor[kmsg.OffsetFetchResponseGroupTopicPartition]() || t == reflect.TypeFor[kmsg.DescribeShareGroupOffsetsResponseGroupTopicPartition]()
	for i := range t.NumField() {
		f := t.Field(i)
		inner := f.Type
		if inner.Kind() == reflect.Slice || inner.Kind() == reflect.Pointer {
			inner = inner.Elem()
		}
		l, limited := limits[f.Name]
		if limited && (!onlyPartitions || strings.HasPrefix(f.Name, "Partition")) || inner.Kind() == reflect.Struct && f.Name != "UnknownTags" {
			list = append(list, checkedField{i, f.Name, l})
		}
	}
	checkedFieldsOf.Store(t, list)
	return list
}

// checkMetadata checks that each broker is listed once, and that the partitions of a topic are numbered from 0.
func checkMetadata(a *kmsg.MetadataResponse) error {
	brokers := map[int32]bool{}
	for _, b := range a.Brokers {
		if b.NodeID < 0 || brokers[b.NodeID] {
			return fmt.Errorf("broker %d is listed twice, or has no id", b.NodeID)
		}
		brokers[b.NodeID] = true
	}
	for i := range a.Topics {
		t := &a.Topics[i]
		seen := make([]bool, len(t.Partitions))
		for j := range t.Partitions {
			p := &t.Partitions[j]
			if int(p.Partition) >= len(seen) || seen[p.Partition] {
				return fmt.Errorf("the partitions of topic %q are not numbered from 0 to %d", stringOrEmpty(t.Topic), len(seen)-1)
			}
			seen[p.Partition] = true
			if len(slices.Compact(slices.Sorted(slices.Values(p.Replicas)))) < len(p.Replicas) {
				return fmt.Errorf("partition %d of topic %q has two replicas on one broker", p.Partition, stringOrEmpty(t.Topic))
			}
		}
	}
	return nil
}

// checkBatches validates the headers of record batches. It stops without an error at an incomplete or malformed
// batch. This is safe because brokers may truncate the last batch, and all code that reads batches rejects a wrong
// length or format.
func checkBatches(batches []byte) error {
	for h := (batch.Header{}); h.Read(batches) == nil; batches = batches[h.Size():] {
		if h.BaseOffset < 0 || h.BaseOffset > maxOffset || h.Count < 0 || int64(h.Count) > int64(h.LastOffsetDelta)+1 {
			return fmt.Errorf("a record batch has %d records from offset %d to %d", h.Count, h.BaseOffset, h.LastOffset())
		}
	}
	return nil
}

// checkRecords checks that the records of an uncompressed batch can be parsed, and that their offsets increase and
// stay within the batch's range.
func checkRecords(one []byte, h *batch.Header) error {
	it, last := batch.Records(one), int32(-1)
	for r := (batch.Record{}); it.Next(&r); last = r.OffsetDelta {
		if r.OffsetDelta <= last || r.OffsetDelta > h.LastOffsetDelta {
			return errors.New("a record lies outside its batch")
		}
	}
	return it.Err()
}
