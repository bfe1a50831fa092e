package broker

import "github.com/twmb/franz-go/pkg/kmsg"

// apiKeyLimit is one more than the largest protocol key that can be registered.
const apiKeyLimit = 128

// api describes one supported Kafka API: its key, its version range and its handler.
type api struct {
	key, min, max int16
	serve         func(c *call, q kmsg.Request, a kmsg.Response)
}

// apis holds the supported APIs, indexed by protocol key. Unsupported keys are nil.
var apis [apiKeyLimit]*api

// on registers the handler of an API for the versions min to max.
func on[Q kmsg.Request, A kmsg.Response](key, min, max int16, serve func(c *call, q Q, a A)) {
	apis[key] = &api{key: key, min: min, max: max, serve: func(c *call, q kmsg.Request, a kmsg.Response) {
		serve(c, q.(Q), a.(A))
	}}
}

// findAPI returns the API for a protocol key, or nil if the key or the version is not supported.
func findAPI(key, version int16) *api {
	if key < 0 || key >= apiKeyLimit || apis[key] == nil || version < apis[key].min || version > apis[key].max {
		return nil
	}
	return apis[key]
}
