package engine

import (
	"math"

	"partita/engine/protocol"
	"partita/engine/setting"
)

// A client over its quota is slow, and it gets every record. A reply to a fetch has either
// all the records that were read for it, or none and a throttle time.

// requestMicros is the cost of one request for request_percentage. The engine has no processor
// whose time it could measure.
const requestMicros = 100

// meterRequest counts a request, and the bytes of a Produce. It returns for how many ms the session
// is over a quota, and the key of that quota.
func (e *Engine) meterRequest(req protocol.Request, cmd protocol.Command) (ms int64, key string) {
	if c, ok := cmd.(*protocol.Produce); ok && len(c.Batch) > 0 {
		bytes := e.usageOf(req, produceRate)
		bytes.count(int64(len(c.Batch)))
		ms, key = bytes.throttleMs(int64(len(c.Batch))), produceRate
	}
	time := e.usageOf(req, requestShare)
	time.count(requestMicros)
	// This quota throttles for one window at most (KIP-124).
	if share := min(time.throttleMs(requestMicros), e.settings.Value[setting.QuotaWindowSeconds]*1000); share > ms {
		return share, requestShare
	}
	return ms, key
}

// windowBytes returns how many bytes a fetch quota allows in all its windows
// (ClientQuotaManager.maxValueInQuotaWindow).
func (e *Engine) windowBytes(u usage) int64 {
	v := &e.settings.Value
	return int64(protocol.Time(v[setting.QuotaWindowSeconds]).Times(v[setting.QuotaWindows] - 1).Times(u.bound))
}

// fetchLimits cuts the MinBytes and MaxBytes of a Fetch or ShareFetch to the window of the session's quota.
// A larger reply would be over the quota at each try (KAFKA-9677).
func (e *Engine) fetchLimits(req protocol.Request, minBytes, maxBytes int32) (least, most int32) {
	u := e.usageOf(req, consumeRate)
	if u.rate == nil {
		return minBytes, maxBytes
	}
	most = int32(min(int64(maxBytes), max(1, e.windowBytes(u))))
	return min(minBytes, most), most
}

// meterFetch counts the records of a fetch reply. If they would put the session over a quota, it
// removes them and counts nothing: the client fetches them again after the throttle time.
//
// A single batch can be larger than the window. Kafka never sends such a batch. Here it is sent
// when the session is within its quota, and the next fetch is throttled for it.
func (e *Engine) meterFetch(req protocol.Request, r *protocol.Reply, body *protocol.FetchReply) {
	n := body.RecordBytes()
	if n == 0 {
		return
	}
	u := e.usageOf(req, consumeRate)
	ms := u.throttleMs(n)
	if ms > 0 && n > e.windowBytes(u) {
		ms = u.throttleMs(0)
	}
	if ms == 0 && req.ThrottleMs == 0 {
		u.count(n)
		return
	}
	body.RemoveRecords()
	r.ThrottleMs = max(r.ThrottleMs, e.mute(req, ms, consumeRate))
}

// admitShareFetch returns how many bytes of records a ShareFetch can acquire now. Over a quota that is 0,
// and req gets the throttle time.
//
// Kafka acquires first and then leaves the records out of a throttled reply. They stay locked and use up
// a delivery, so that a slow member can lose them. Here the broker looks at the quota first.
func (e *Engine) admitShareFetch(req *protocol.Request) int64 {
	u := e.usageOf(*req, consumeRate)
	req.ThrottleMs = max(req.ThrottleMs, e.mute(*req, u.throttleMs(0), consumeRate))
	switch {
	case req.ThrottleMs > 0:
		return 0
	case u.rate == nil:
		return math.MaxInt32
	}
	return max(1, u.left())
}

// meterShareFetch counts the records of a reply. The last batch can be over the quota. The next ShareFetch
// is throttled for that, after the broker has taken its acknowledgements.
func (e *Engine) meterShareFetch(req protocol.Request, body *protocol.ShareFetchReply) {
	u := e.usageOf(req, consumeRate)
	for i := range body.Parts {
		u.count(int64(len(body.Parts[i].Records)))
	}
}
