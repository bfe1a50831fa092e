package broker

import (
	"strconv"

	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// DescribeClientQuotas is served in versions 0 and 1 (KIP-546). v1 uses the flexible encoding. Partita has quotas
// for users and client ids, but not for IP addresses.
func init() { on(48, 0, 1, describeClientQuotas) }

// defaultQuota is the entity name that the engine uses for the default quota of all users or all clients.
const defaultQuota = "<default>"

func describeClientQuotas(c *call, q *kmsg.DescribeClientQuotasRequest, a *kmsg.DescribeClientQuotasResponse) {
	if code, why := validateQuotaFilter(q.Components); code != protocol.None {
		a.ErrorCode, a.ErrorMessage = int16(code), &why
		return
	}
	r := c.apply(&protocol.DescribeQuotas{})
	a.ErrorCode, a.ErrorMessage = int16(r.Code), orNull(r.Reason)
	body, ok := r.Body.(*protocol.DescribeQuotasReply)
	if !ok {
		return
	}
	a.Entries = []kmsg.DescribeClientQuotasResponseEntry{}
	var last protocol.Quota
	for _, quota := range body.Entries {
		if !quotaMatches(&quota, q) {
			continue
		}
		if n := len(a.Entries); n == 0 || last.User != quota.User || last.ClientID != quota.ClientID {
			a.Entries = append(a.Entries, kmsg.DescribeClientQuotasResponseEntry{Entity: quotaEntity(&quota)})
		}
		last = quota
		at := &a.Entries[len(a.Entries)-1]
		value, _ := strconv.ParseFloat(protocol.QuotaText(quota.Value, quota.Millionths), 64)
		at.Values = append(at.Values, kmsg.DescribeClientQuotasResponseEntryValue{Key: quota.Key, Value: value})
	}
}

// validateQuotaFilter returns an error code and message for an invalid quota filter, like Kafka's
// ClientQuotasImage.
func validateQuotaFilter(components []kmsg.DescribeClientQuotasRequestComponent) (code protocol.Code, why string) {
	asked := map[string]bool{}
	for i := range components {
		part := &components[i]
		switch exact := part.MatchType == kmsg.QuotasMatchTypeExact; {
		case part.EntityType == "":
			return protocol.InvalidRequest, "Invalid empty entity type."
		case asked[part.EntityType]:
			return protocol.InvalidRequest, "Entity type " + part.EntityType + " cannot appear more than once in the filter."
		case part.EntityType != "user" && part.EntityType != "client-id" && part.EntityType != "ip":
			return protocol.UnsupportedVersion, "Unsupported entity type " + part.EntityType
		case part.MatchType > kmsg.QuotasMatchTypeAny:
			return protocol.InvalidRequest, fmt.Sprint("Unknown match type ", int8(part.MatchType))
		case exact && part.Match == nil:
			return protocol.InvalidRequest, "Request specified MATCH_TYPE_EXACT, but set match string to null."
		case !exact && part.Match != nil:
			return protocol.InvalidRequest, "Request specified MATCH_TYPE_" + strings.Replace(part.MatchType.String(), "ANY", "SPECIFIED", 1) + ", but also specified a match string."
		}
		asked[part.EntityType] = true
	}
	if asked["ip"] && len(asked) > 1 {
		return protocol.InvalidRequest, "Invalid entity filter component combination. IP filter component should not be used with user or clientId filter component."
	}
	return protocol.None, ""
}

func quotaEntity(q *protocol.Quota) (entity []kmsg.DescribeClientQuotasResponseEntryEntity) {
	add := func(kind, name string) {
		switch name {
		case "":
		case defaultQuota:
			entity = append(entity, kmsg.DescribeClientQuotasResponseEntryEntity{Type: kind})
		default:
			entity = append(entity, kmsg.DescribeClientQuotasResponseEntryEntity{Type: kind, Name: &name})
		}
	}
	add("user", q.User)
	add("client-id", q.ClientID)
	return entity
}

// quotaMatches reports whether a quota matches every component of the request's filter. With a strict filter, the
// quota must also have no other components.
func quotaMatches(quota *protocol.Quota, q *kmsg.DescribeClientQuotasRequest) bool {
	asked := map[string]bool{}
	for i := range q.Components {
		component := &q.Components[i]
		name := map[string]string{"user": quota.User, "client-id": quota.ClientID}[component.EntityType]
		asked[component.EntityType] = true
		fits := false
		switch component.MatchType {
		case kmsg.QuotasMatchTypeExact:
			fits = name != "" && name != defaultQuota && name == text(component.Match)
		case kmsg.QuotasMatchTypeDefault:
			fits = name == defaultQuota
		case kmsg.QuotasMatchTypeAny:
			fits = name != ""
		}
		if !fits {
			return false
		}
	}
	return !q.Strict || (quota.User == "" || asked["user"]) && (quota.ClientID == "" || asked["client-id"])
}
