package limit

import "partita/engine/cluster"

// Limit is a limit of the server that can refuse a guest.
type Limit struct {
	Kind   string // the label of the refusals in the metrics
	Option string // the flags of "partita serve" that raise the limit; empty if the limit is fixed
}

// These are the limits that the operator can raise. Engine replies name the limits on topics, partitions and a
// room's memory themselves.
var (
	RoomsLimit                  = Limit{"rooms", "--max-rooms"}
	AddressRoomsLimit           = Limit{"rooms of one address", "--max-address-rooms"}
	ConnectionsLimit            = Limit{"connections", "--max-connections"}
	AddressConnectionsLimit     = Limit{"connections of one address", "--max-address-connections"}
	PageConnectionsLimit        = Limit{"connections", "--max-page-connections"}
	AddressPageConnectionsLimit = Limit{"connections of one address", "--max-address-page-connections"}
	RequestMemoryLimit          = Limit{"request memory", "--max-request-memory"}
	LinesLimit                  = Limit{"lines of script", "--max-lines and --max-room-lines"}
)

// RefuseAt counts a refusal by a limit. If the operator can raise the limit, it also logs the option. The log is
// the only place for that advice when the refusal closes a connection.
func (j *refusalLog) RefuseAt(l Limit) {
	if j.CountRefusal(l.Kind); l.Option != "" {
		j.WarnOfLimit("The limit on " + l.Kind + " is reached. " + cluster.RaiseLimit + l.Option + ".")
	}
}

// WarnOfLimit logs a sentence that names a limit and its option, at most once a second.
func (j *refusalLog) WarnOfLimit(why string) {
	const message = "a limit refused a request"
	if suppressed, ok := j.allowWarning(message); ok {
		j.log.Warn(message, "why", why, "others before", suppressed)
	}
}
