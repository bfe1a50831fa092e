package client

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/console/tools"
	"partita/engine/kafka/protocol"
	"partita/web/limit"
)

// ToolCluster implements tools.Cluster for a real cluster, for the duration of one command line. It translates the
// engine's commands to Kafka requests. The request filter (Options.Only) and response validation apply to these
// requests. After one timeout, a broker is not contacted again.
type ToolCluster struct {
	// ValidateOnly makes brokers validate changes to topics and settings without applying them.
	ValidateOnly bool
	// Limit bounds the rate of requests. It may be nil.
	Limit *limit.Limiter

	c         *Cluster
	ctx       context.Context
	first     int32     // the broker that Connect found
	waitUntil time.Time // when Wait gives up; zero before its first call

	mu        sync.Mutex // requests to different brokers run concurrently
	silent    map[int32]error
	addresses map[int32]string

	topicNumbers
}

// ForTools returns a ToolCluster for one command line. Cancelling ctx cancels its requests.
func (c *Cluster) ForTools(ctx context.Context) *ToolCluster {
	return &ToolCluster{c: c, ctx: ctx, first: Unknown, silent: map[int32]error{}, addresses: map[int32]string{}}
}

// Connect returns the broker that answers first.
func (t *ToolCluster) Connect() (int32, error) {
	if t.first != Unknown {
		return t.first, nil
	}
	for range 2 { // the two requests below
		if err := t.Limit.Wait(t.ctx); err != nil {
			return Unknown, t.c.Explain(err)
		}
	}
	known := append(t.c.client.DiscoveredBrokers(), t.c.client.SeedBrokers()...)
	m, _, err := firstAnswer(t.ctx, t.c.opts.Timeout, len(known), func(ctx context.Context, i int) (Metadata, error) {
		return metadata(ctx, known[i], []string{})
	})
	if err != nil {
		return Unknown, t.c.Explain(err)
	} else if len(m.Brokers) == 0 {
		return Unknown, errors.New("the cluster lists no broker: try again when it has started")
	}
	first, _, err := firstAnswer(t.ctx, t.c.opts.Timeout, len(m.Brokers), func(ctx context.Context, i int) (int32, error) {
		_, err := metadata(ctx, t.c.client.Broker(int(m.Brokers[i].ID)), []string{})
		return m.Brokers[i].ID, err
	})
	if err != nil {
		return Unknown, fmt.Errorf("no broker answers at the address that the cluster gives for it (advertised.listeners): %w", err)
	}
	t.first = first
	return first, nil
}

// retryAfter is the pause before a retry, like retry.backoff.ms in Java.
const retryAfter = 100 * time.Millisecond

// Wait sleeps before a retry and reports whether the caller may retry. It returns false once Options.Timeout has
// passed since its first call, or if the context has ended.
func (t *ToolCluster) Wait() bool {
	if t.waitUntil.IsZero() {
		t.waitUntil = time.Now().Add(t.c.opts.Timeout)
	} else if time.Now().After(t.waitUntil) {
		return false
	}
	select {
	case <-time.After(retryAfter):
		return true
	case <-t.ctx.Done():
		return false
	}
}

// Now returns the local clock's time in Unix milliseconds.
func (t *ToolCluster) Now() int64 { return time.Now().UnixMilli() }

// Address returns a broker's advertised address.
func (t *ToolCluster) Address(broker int32) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.addresses[broker]
}

func (t *ToolCluster) noteAddress(broker int32, host string, port int32) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.addresses[broker] = net.JoinHostPort(host, strconv.Itoa(int(port)))
}

// Ask sends all calls concurrently and waits for their replies. ListOffsets and DescribeConfigs commands for the
// same broker are batched into one request.
func (t *ToolCluster) Ask(calls []tools.Call) {
	type batchKey struct {
		broker    int32
		kind      reflect.Type
		timestamp int64
		single    int // makes the key unique; 0 for commands that can be batched
	}
	batches := map[batchKey][]*tools.Call{}
	for i := range calls {
		key := batchKey{broker: calls[i].Broker, kind: reflect.TypeOf(calls[i].Command)}
		switch cmd := calls[i].Command.(type) {
		case *protocol.ListOffsets:
			key.timestamp = cmd.Timestamp
		case *protocol.DescribeConfigs:
		default:
			key.single = i + 1
		}
		batches[key] = append(batches[key], &calls[i])
	}
	var all Goroutines
	for _, batch := range batches {
		all.Go(func() {
			if err := t.send(batch); err != nil {
				for _, call := range batch {
					call.Reply = t.errorReply(call.Broker, err)
				}
			}
		})
	}
	all.Wait()
}

// send sends a batch of commands as one request and fills in their replies. A returned error applies to the whole
// batch.
func (t *ToolCluster) send(batch []*tools.Call) (err error) {
	call := batch[0]
	to, r := brokerOf{t, call.Broker}, &call.Reply
	switch cmd := call.Command.(type) {
	case *protocol.DescribeCluster:
		r.Body, err = t.describeCluster(to)
	case *protocol.DescribeLogDirs:
		r.Body, err = t.describeLogDirs(to)
	case *protocol.Metadata:
		r.Body, err = t.describeTopics(to, cmd, call.Full)
	case *protocol.CreateTopic:
		return t.createTopic(cmd)
	case *protocol.DeleteTopic:
		return t.deleteTopic(cmd)
	case *protocol.CreatePartitions:
		return t.createPartitions(cmd)
	case *protocol.DescribeConfigs, *protocol.DescribeBrokerConfigs, *protocol.DescribeGroupConfig:
		return t.describeConfigs(to, batch)
	case *protocol.AlterConfig, *protocol.AlterBrokerConfig, *protocol.AlterGroupConfig:
		return t.alterConfigs(call)
	case *protocol.ListOffsets:
		return t.listOffsets(to, cmd.Timestamp, batch)
	case *protocol.Fetch:
		r.Body, err = t.fetch(to, cmd)
	case *protocol.DeleteRecords:
		r.Offset, err = t.deleteRecords(to, cmd)
	case *protocol.ElectLeaders:
		r.Body, err = t.electLeaders(cmd)
	case *protocol.ListReassignments:
		r.Body, err = t.listReassignments(to)
	case *protocol.AlterReassignments:
		r.Body, err = t.alterReassignments(cmd)
	case *protocol.DescribeACLs:
		r.Body, err = t.describeACLs(to, cmd)
	case *protocol.CreateACLs:
		return t.createACLs(to, cmd)
	case *protocol.DeleteACLs:
		return t.deleteACLs(to, cmd)
	default:
		r.Body, err = t.sendToCoordinator(to, cmd)
	}
	return err
}

// sendToCoordinator sends a command about groups or transactions, and returns the body of the reply.
func (t *ToolCluster) sendToCoordinator(to brokerOf, command protocol.Command) (protocol.Body, error) {
	switch cmd := command.(type) {
	case *protocol.FindCoordinator:
		return t.findCoordinator(to, cmd)
	case *protocol.ListGroups:
		return t.listGroups(to, cmd)
	case *protocol.DescribeGroups:
		return t.describeClassic(to, cmd)
	case *protocol.ConsumerGroupDescribe:
		return t.describeModernGroup(to, Consumer, cmd.Groups)
	case *protocol.ShareGroupDescribe:
		return t.describeModernGroup(to, Share, cmd.Groups)
	case *protocol.StreamsGroupDescribe:
		return t.describeStreams(to, cmd)
	case *protocol.DeleteGroups:
		return nil, t.deleteGroup(to, cmd)
	case *protocol.OffsetFetch:
		return t.fetchOffsets(to, cmd)
	case *protocol.OffsetCommit:
		return t.commitOffsets(to, cmd)
	case *protocol.OffsetDelete:
		return t.deleteOffsets(to, cmd)
	case *protocol.DescribeShareOffsets:
		return t.shareOffsets(to, cmd)
	case *protocol.AlterShareOffsets:
		return t.alterShareOffsets(to, cmd)
	case *protocol.DeleteShareOffsets:
		return t.deleteShareOffsets(to, cmd)
	case *protocol.ListTransactions:
		return t.listTransactions(to, cmd)
	case *protocol.DescribeTransactions:
		return t.describeTransaction(to, cmd)
	case *protocol.DescribeProducers:
		return t.describeProducers(to, cmd)
	case *protocol.InitProducerID:
		return nil, t.initProducer(to, cmd)
	}
	return nil, &tools.Error{Code: protocol.UnsupportedVersion, Reason: "Partita cannot send " + protocol.About(command).Name + " to a real cluster."}
}

// codeError returns the error for a Kafka error code, or nil if the code is 0.
func codeError(code int16, message *string) error {
	if code == 0 {
		return nil
	}
	return &tools.Error{Code: protocol.Code(code), Reason: stringOrEmpty(message)}
}

// errIncomplete is the error for a response that lacks the requested entry.
var errIncomplete = fmt.Errorf("%w: it omits a requested item", ErrUnreadable)

// errorReply converts err to a reply. The code is NetworkException if no response arrived.
func (t *ToolCluster) errorReply(broker int32, err error) protocol.Reply {
	if e, ok := errors.AsType[*tools.Error](err); ok {
		return protocol.Reply{Code: e.Code, Reason: e.Reason}
	}
	if broker == tools.Controller {
		broker = t.first
	}
	who := fmt.Sprintf("Broker %d (%s)", broker, t.Address(broker))
	switch {
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, os.ErrDeadlineExceeded):
		return protocol.Reply{Code: protocol.NetworkException, Reason: fmt.Sprintf("%s did not answer within %s.", who, t.c.opts.Timeout)}
	case isUnsupportedAPI(err):
		return protocol.Reply{Code: protocol.UnsupportedVersion, Reason: who + " does not know this request."}
	}
	return protocol.Reply{Code: codeOf(err), Reason: fmt.Sprintf("%s: %v", who, err)}
}

// toolError converts err to a *tools.Error. err must come from a request to the bootstrap broker.
func (t *ToolCluster) toolError(err error) error {
	reply := t.errorReply(t.first, err)
	return &tools.Error{Code: reply.Code, Reason: reply.Reason}
}

// topicRuns splits a list into runs of neighbouring elements that have the same topic, because Kafka's requests
// nest partitions in topics.
func topicRuns[T any](list []T, topic func(T) string) (runs [][]T) {
	for i, element := range list {
		if i == 0 || topic(element) != topic(list[i-1]) {
			runs = append(runs, nil)
		}
		runs[len(runs)-1] = append(runs[len(runs)-1], element)
	}
	return runs
}

// isUnsupportedAPI reports whether err says that the broker lacks an API. It matches the text, because the client
// library exports no error for this.
func isUnsupportedAPI(err error) bool {
	return strings.Contains(err.Error(), "too old") || strings.Contains(err.Error(), "does not support")
}

// brokerOf implements kmsg.Requestor for one broker of a ToolCluster.
type brokerOf struct {
	t  *ToolCluster
	id int32
}

// Request sends a request and waits at most Options.Timeout for its answer.
func (b brokerOf) Request(ctx context.Context, q kmsg.Request) (a kmsg.Response, err error) {
	t, key := b.t, kmsg.Key(q.Key())
	// Check here that the request is allowed. The connection checks this too, but it closes on a forbidden
	// request, and other requests share it.
	if err := t.c.opts.Only.checkAllowed(requestKind{key: key}); err != nil {
		return nil, &tools.Error{Code: protocol.ClusterAuthorizationFailed, Reason: err.Error()}
	}
	// Reject impossible partition numbers. The broker would echo them, and its response would fail validation.
	if checkNumbers(reflect.ValueOf(q), "", valueRange{}) != nil {
		return nil, &tools.Error{Code: protocol.UnknownTopicOrPartition}
	}
	t.mu.Lock()
	err = t.silent[b.id]
	t.mu.Unlock()
	if err != nil {
		return nil, err
	}
	if t.Limit.Wait(ctx) != nil {
		return nil, &tools.Error{Code: protocol.RequestTimedOut, Reason: "The command ended before all its requests were sent."}
	}
	ctx, stop := context.WithTimeout(ctx, t.c.opts.Timeout)
	defer stop()
	broker := t.c.client.Broker(int(b.id))
	a, err = broker.Request(ctx, q)
	if errors.Is(err, io.EOF) && slices.Contains(Reading, key) { // retry a read once, because brokers close idle connections
		a, err = broker.Request(ctx, q)
	}
	if isUnreachable(err) || errors.Is(err, os.ErrDeadlineExceeded) {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.silent[b.id] = err
	}
	return a, err
}

// cappedRequest wraps a request to limit its API version.
type cappedRequest struct {
	kmsg.Request
	version int16
}

// MaxVersion returns the newest version that may be sent.
func (q cappedRequest) MaxVersion() int16 { return q.version }
