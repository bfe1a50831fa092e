package conformance

import (
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"reflect"
	"regexp"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// ignoredFields are response fields that are not compared, because their values always differ between two
// clusters.
var ignoredFields = map[string]bool{
	"Version": true, "ThrottleMillis": true, "UnknownTags": true, "ClusterID": true, "Host": true, "Port": true,
	"ClientHost": true, "Rack": true, "StartTimestamp": true, "LastTimestamp": true,
}

// generatedFields lists the response fields that hold an id chosen by the cluster, each with the kind of id. For
// the comparison, each id is replaced by an alias such as "member 1".
var generatedFields = map[string]string{
	"TopicID": "id", "MemberID": "member", "LeaderID": "member", "ProducerID": "pid", "SessionID": "session", "Leader": "broker", "NodeID": "broker",
	"ControllerID": "broker", "Coordinator": "broker", "CoordinatorID": "broker", "Replicas": "broker", "ISR": "broker", "OfflineReplicas": "broker",
}

// flatten calls put with the path and the value of every leaf field of a response. It skips nil pointers and empty
// slices.
func (p *play) flatten(path string, v reflect.Value, put func(path, value string)) {
	switch field := path[strings.LastIndexByte(path, '.')+1:]; v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			p.flatten(path, v.Elem(), put)
		}
	case reflect.Struct:
		if c, ok := v.Interface().(kmsg.DescribeConfigsResponseResourceConfig); ok {
			put(path, settingText(&c))
			return
		}
		for i := range v.NumField() {
			switch name := v.Type().Field(i).Name; {
			case name == "ErrorMessage":
				put(path+"."+name, errorMessageText(v.Field(i).Interface()))
			case !ignoredFields[name]:
				p.flatten(path+"."+name, v.Field(i), put)
			}
		}
	case reflect.Slice:
		if bytes, ok := v.Interface().([]byte); ok {
			if len(bytes) > 0 {
				put(path, p.bytesText(field, bytes))
			}
			return
		}
		p.flattenList(path, v, put)
	case reflect.Array:
		put(path, p.aliasOf("id", fmt.Sprint(v.Interface())))
	default:
		put(path, p.leafText(field, v))
	}
}

// errorMessageText formats an ErrorMessage field for comparison. It keeps null and "" distinct, because clients
// do. It replaces timestamps, which differ in each run.
func errorMessageText(text any) string {
	if s, ok := text.(*string); ok && s != nil {
		return fmt.Sprintf("%q", times.ReplaceAllString(*s, "TIME"))
	}
	return "null"
}

var times = regexp.MustCompile(`\b1[0-9]{12}\b`)

// settingText formats one config entry of a DescribeConfigs response for comparison.
func settingText(c *kmsg.DescribeConfigsResponseResourceConfig) string {
	value := "null"
	if c.Value != nil {
		value = fmt.Sprintf("%q", *c.Value)
	}
	return fmt.Sprint(value, " ", c.Source, " ", c.ConfigType, " read-only=", c.ReadOnly, " sensitive=", c.IsSensitive)
}

// flattenList flattens the elements of a slice. If an element has an identifying field, such as a topic name, its
// path uses that field and not the index, so that the order does not matter.
func (p *play) flattenList(path string, v reflect.Value, put func(path, value string)) {
	for i := range v.Len() {
		label := labelOf(v.Index(i), i)
		if e := v.Index(i); e.Kind() == reflect.Struct && e.FieldByName("MemberID").IsValid() {
			label = p.aliasOf("member", e.FieldByName("MemberID").String())
		}
		p.flatten(fmt.Sprintf("%s[%s]", path, label), v.Index(i), put)
	}
}

// labelOf returns the label of a slice element in a path: the value of its identifying field, or else its index i.
func labelOf(v reflect.Value, i int) string {
	if v.Kind() != reflect.Struct {
		return fmt.Sprint(i)
	}
	for _, name := range []string{"Topic", "Partition", "Group", "GroupID", "ResourceName", "ConfigName", "Name", "TransactionalID", "CoordinatorKey"} {
		f := v.FieldByName(name)
		for f.IsValid() && f.Kind() == reflect.Pointer && !f.IsNil() {
			f = f.Elem()
		}
		if f.IsValid() && f.Kind() == reflect.String || f.IsValid() && f.Kind() == reflect.Int32 {
			return short(fmt.Sprint(f.Interface()))
		}
	}
	return fmt.Sprint(i)
}

func short(s string) string {
	if len(s) > 40 {
		return s[:40] + "..."
	}
	return s
}

// leafText formats the value of a leaf field for comparison.
func (p *play) leafText(field string, v reflect.Value) string {
	field, _, _ = strings.Cut(field, "[")
	switch text := fmt.Sprint(v.Interface()); {
	case field == "ErrorCode":
		return codeName(int16(v.Int()))
	case field == "LogAppendTime" || field == "LogAppendTimeMillis" || field == "MaxTimestamp":
		if v.Int() == -1 {
			return "none"
		}
		return "a time"
	case field == "LeaderID" && v.Kind() == reflect.Int32:
		return p.aliasOf("broker", text)
	case generatedFields[field] != "":
		return p.aliasOf(generatedFields[field], text)
	default:
		return text
	}
}

// aliasOf returns an alias, such as "member 1", for an id that the cluster chose. Within one test scenario, the
// same id always gets the same alias.
func (p *play) aliasOf(kind, value string) string {
	switch {
	case value == "" || value == "-1" || value == "0" && kind == "session":
		return value
	case strings.Trim(value, "[0 ]") == "":
		return "none"
	case kind == "broker":
		return "broker" // the cluster has only one broker
	}
	key := kind + " " + value
	if p.names[key] == "" {
		p.kinds[kind]++
		p.names[key] = fmt.Sprintf("%s %d", kind, p.kinds[kind])
	}
	return p.names[key]
}

// bytesText formats a bytes field for comparison. It decodes record batches and assignments, and prints other data
// as hex.
func (p *play) bytesText(field string, b []byte) string {
	if field == "RecordBatches" || field == "Records" {
		return formatBatches(b)
	}
	var m kmsg.ConsumerMemberAssignment
	if m.ReadFrom(b) == nil && len(m.Topics) > 0 {
		var parts []string
		for _, t := range m.Topics {
			parts = append(parts, fmt.Sprint(t.Topic, t.Partitions))
		}
		return strings.Join(parts, " ")
	}
	return hex.EncodeToString(b)
}

// codeName returns the name of a Kafka error code.
func codeName(code int16) string {
	if code == 0 {
		return "NONE"
	}
	if err := kerr.TypedErrorForCode(code); err != nil && err.Code == code {
		return err.Message
	}
	return fmt.Sprint("code ", code)
}

// errorText describes the error of a request or a connection with a text that is the same in every run.
func errorText(err error) string {
	var timeout net.Error
	var code *kerr.Error
	switch {
	case err == nil:
		return "NONE"
	case errors.As(err, &code):
		return code.Message
	case errors.As(err, &timeout) && timeout.Timeout():
		return "no answer"
	case errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || strings.Contains(err.Error(), "connection reset") || strings.Contains(err.Error(), "broken pipe"):
		return "the connection is closed"
	}
	return err.Error()
}
