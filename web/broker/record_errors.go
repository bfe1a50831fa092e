package broker

import (
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

const (
	// shownErrors is how many rejected records the error message names. listedErrors limits the list of rejected
	// records in one response, because an entry can be larger than its record.
	shownErrors  = 3
	listedErrors = 10_000
)

// addRecordErrors adds the list of rejected records (KIP-467) and Kafka's error message to one partition of a
// Produce response.
func (c *call) addRecordErrors(a *kmsg.ProduceResponseTopicPartition, topic protocol.TopicID, bytes []byte) {
	var list []cluster.RefusedRecord
	count := 0
	c.withEngine(func(e *cluster.Engine) {
		list, count = e.RefusedRecords(topic, protocol.Partition(a.Partition), bytes, max(shownErrors, listedErrors-c.blamed))
	})
	c.blamed += len(list)
	if len(list) == 0 {
		return
	}
	var shown []string
	for i := range list {
		r := &list[i]
		a.ErrorRecords = append(a.ErrorRecords, kmsg.ProduceResponseTopicPartitionErrorRecord{RelativeOffset: r.Index, ErrorMessage: &r.Why})
		if i < shownErrors {
			shown = append(shown, fmt.Sprintf("RecordError(batchIndex=%d, message='%s')", r.Index, r.Why))
		}
	}
	why := "One or more records have been rejected due to invalid timestamp"
	if a.ErrorCode == int16(protocol.InvalidRecord) {
		why = fmt.Sprintf("One or more records have been rejected due to %d record errors in total, and only showing the first three errors at most: [%s]",
			count, strings.Join(shown, ", "))
	}
	a.ErrorMessage = &why
}
