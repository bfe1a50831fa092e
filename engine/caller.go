package engine

import (
	"cmp"

	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/setting"
)

// caller is who a session is, and whether it may speak.
type caller struct {
	session   protocol.Session
	principal string
	super     bool // see Authenticate
	host      string
	clientID  string
	identity  string                        // see Identity
	muted     [MaxBrokers + 1]protocol.Time // by muteSlot: until when the broker reads no request of this session
	held      []mutedCommand
}

// mutedCommand came while its session was muted.
type mutedCommand struct {
	protocol.Request
	cmd protocol.Command
}

// anonymous is the principal of a session that never said who it is.
const anonymous = "User:ANONYMOUS"

// callerOf gives what is known of a session.
func (e *Engine) callerOf(s protocol.Session) *caller {
	at, ok := e.findCaller(s)
	if !ok {
		e.access.callers = lists.InsertAt(e.access.callers, at, &caller{session: s, principal: anonymous})
	}
	return e.access.callers[at]
}

// findCaller gives the place of a session in callers, and whether it is there.
func (e *Engine) findCaller(s protocol.Session) (at int, ok bool) {
	return lists.Search(len(e.access.callers), func(i int) int { return cmp.Compare(e.access.callers[i].session, s) })
}

// Principal is who a session has proved to be, such as User:ann; empty for who never did.
func (e *Engine) Principal(s protocol.Session) string {
	for _, p := range e.access.callers {
		if p.session == s && p.principal != anonymous {
			return p.principal
		}
	}
	return ""
}

// ClientID is what the client at the end of a session calls itself; empty for who never said it.
func (e *Engine) ClientID(s protocol.Session) string {
	if at, ok := e.findCaller(s); ok {
		return e.access.callers[at].clientID
	}
	return ""
}

// Connected lists what clients call themselves whose sessions are from one on, each once.
func (e *Engine) Connected(from protocol.Session) (list []string) {
	at, _ := e.findCaller(from)
	for _, p := range e.access.callers[at:] {
		if p.clientID != "" {
			list = append(list, p.clientID)
		}
	}
	return lists.SortOnce(list)
}

func (h *handler) Authenticate(c *protocol.Authenticate, req protocol.Request) {
	e := (*Engine)(h)
	p := e.callerOf(req.From)
	p.principal, p.super, p.host, p.clientID = c.Principal, c.Super, c.Host, c.ClientID
	p.identity = p.principal + "\n" + p.host + "\n" + p.clientID
	e.reply(req, protocol.None, nil)
}

// SessionsLike lists the sessions of the same client id and host as one of them, and at
// least that one: the connections of one client, as far as its brokers can tell.
func (e *Engine) SessionsLike(s protocol.Session) []protocol.Session {
	list := []protocol.Session{s}
	for _, p := range e.access.callers {
		if p.session != s {
			continue
		}
		for _, q := range e.access.callers {
			if q != p && q.clientID == p.clientID && q.host == p.host && q.principal == p.principal {
				list = append(list, q.session)
			}
		}
	}
	return list
}

// forgetCaller ends a session, with what it has sent and nobody has handled.
func (e *Engine) forgetCaller(s protocol.Session) {
	if at, ok := e.findCaller(s); ok {
		e.access.callers = lists.RemoveAt(e.access.callers, at)
	}
}

// reguard finds out whether commands must be looked at before they are applied. Nothing
// of it costs anything while the brokers have no authorizer and clients no quotas.
func (e *Engine) reguard() {
	e.access.authorizing = e.settings.Value[setting.Authorizer] != 0
	e.access.metering = len(e.access.quotas) > 0
}

// Identity returns a text that is equal for the sessions that SessionsLike lists.
func (e *Engine) Identity(s protocol.Session) string {
	at, ok := e.findCaller(s)
	if !ok {
		return ""
	}
	return e.access.callers[at].identity
}
