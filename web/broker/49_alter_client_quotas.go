package broker

import (
	"math"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// AlterClientQuotas is served in versions 0 and 1 (KIP-546). v1 uses the flexible encoding. Partita keeps six
// decimals of request_percentage.
func init() { on(49, 0, 1, alterClientQuotas) }

func alterClientQuotas(c *call, q *kmsg.AlterClientQuotasRequest, a *kmsg.AlterClientQuotasResponse) {
	for i := range q.Entries {
		entry := &q.Entries[i]
		code, why := c.alterQuota(entry, q.ValidateOnly)
		out := kmsg.AlterClientQuotasResponseEntry{ErrorCode: int16(code), ErrorMessage: orNull(why)}
		for j := range entry.Entity {
			out.Entity = append(out.Entity, kmsg.AlterClientQuotasResponseEntryEntity{Type: entry.Entity[j].Type, Name: entry.Entity[j].Name})
		}
		a.Entries = append(a.Entries, out)
	}
}

func (c *call) alterQuota(entry *kmsg.AlterClientQuotasRequestEntry, validateOnly bool) (protocol.Code, string) {
	if len(entry.Entity) == 0 {
		return protocol.InvalidRequest, "Invalid empty client quota entity"
	}
	var of protocol.Quota
	for i := range entry.Entity {
		name := defaultQuota
		if entry.Entity[i].Name != nil {
			if name = *entry.Entity[i].Name; name == "" {
				return protocol.InvalidRequest, "Empty " + entry.Entity[i].Type + " not supported"
			}
		}
		switch entry.Entity[i].Type {
		case "user":
			of.User = name
		case "client-id":
			of.ClientID = name
		case "ip":
			return protocol.InvalidRequest, "Partita has no quotas by address."
		default:
			return protocol.InvalidRequest, "Unhandled client quota entity type: " + entry.Entity[i].Type
		}
	}
	cmd := &protocol.AlterQuotas{}
	for i := range entry.Ops {
		op := &entry.Ops[i]
		switch {
		case op.Remove:
		case !(op.Value > 0):
			return protocol.InvalidRequest, "Quota " + op.Key + " must be greater than 0"
		case op.Value >= math.MaxInt64:
			return protocol.InvalidRequest, "Proposed value for " + op.Key + " is too large"
		case op.Value != math.Trunc(op.Value) && op.Key != "request_percentage":
			return protocol.InvalidRequest, op.Key + " cannot be a fractional value."
		}
		quota := of
		quota.Key, quota.Remove = op.Key, op.Remove
		if !op.Remove {
			whole, part := math.Modf(max(op.Value, 1e-6))
			quota.Value, quota.Millionths = int64(whole), min(int32(math.Round(part*1e6)), 999_999)
		}
		cmd.Entries = append(cmd.Entries, quota)
	}
	r := c.applyOrValidate(cmd, validateOnly)
	if body, ok := r.Body.(*protocol.CodesReply); ok && r.Code == protocol.None {
		for i, code := range body.Codes {
			if code == protocol.InvalidRequest {
				return code, "Invalid configuration key " + cmd.Entries[i].Key
			}
			if code != protocol.None {
				return code, ""
			}
		}
	}
	return r.Code, r.Reason
}
