package cluster

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// groupSettings holds the settings that were set for one group. The group does not have to exist.
type groupSettings struct {
	name string
	config.Group
}

// settingsOf returns the settings that were set for a group, or nil if it has none.
func (e *Engine) settingsOf(group string) *config.Group {
	for _, s := range e.groups.settings {
		if s.name == group {
			return &s.Group
		}
	}
	return nil
}

// GroupsWithSettings returns the names of the groups that have their own settings. The most recently changed group
// is last.
func (e *Engine) GroupsWithSettings() (names []string) {
	for _, s := range e.groups.settings {
		names = append(names, s.name)
	}
	return names
}

// groupSetting returns the effective value of a setting for a group.
func (e *Engine) groupSetting(group string, s config.OfGroup) int64 {
	return e.settingsOf(group).Get(&e.settings, s)
}

// kindSettings lists the settings that each kind of group has under a name of its own.
var kindSettings = [...]struct {
	heartbeat, session, assignMs config.OfGroup
	maxSize                      config.OfBroker
}{
	protocol.GroupConsumer: {config.GroupHeartbeat, config.GroupSession, config.GroupAssignMs, config.ModernMaxSize},
	protocol.GroupShare:    {config.GroupShareHeartbeat, config.GroupShareSession, config.GroupShareAssignMs, config.ShareMaxSize},
	protocol.GroupStreams:  {config.GroupStreamsHeartbeat, config.GroupStreamsSession, config.GroupStreamsAssignMs, config.StreamsMaxSize},
}

// timingSettings returns the settings for the heartbeat interval and the session timeout of a group that is not
// classic.
func (g *group) timingSettings() (heartbeat, session config.OfGroup) {
	return kindSettings[g.kind].heartbeat, kindSettings[g.kind].session
}

func (h *handler) AlterGroupConfig(c *protocol.AlterGroupConfig, req protocol.Request) {
	e := (*Engine)(h)
	if c.Group == "" {
		e.refuse(req, protocol.InvalidRequest, "Default group resources are not allowed.")
		return
	}
	if len(c.Group) > maxName {
		e.reply(req, protocol.InvalidRequest, nil)
		return
	}
	own := config.Group{}
	if s := e.settingsOf(c.Group); s != nil {
		own = *s
	}
	own, wrong := own.With(c.Entries, &e.settings)
	if wrong != "" {
		e.refuse(req, protocol.InvalidConfig, wrong)
		return
	}
	e.groups.settings = lists.RemoveFunc(e.groups.settings, func(s *groupSettings) bool { return s.name == c.Group })
	if !own.Empty() {
		e.groups.settings = append(e.groups.settings, &groupSettings{c.Group, own})
	}
	e.groups.maxDeliveries = max(e.groups.maxDeliveries, own.Get(&e.settings, config.GroupShareDeliveries))
	for _, entry := range c.Entries {
		text := c.Group + ": " + entry.Name
		if !entry.Unset {
			text += "=" + entry.Value
		}
		e.emit(protocol.Event{Kind: protocol.KindGroupConfig, Session: req.From, Offset: protocol.Offset(len(c.Group)), Bytes: []byte(text)})
	}
	e.reply(req, protocol.None, nil)
}

// GroupConfigs returns the settings of a group. The group does not have to exist.
func (e *Engine) GroupConfigs(group string) []protocol.DescribedConfig {
	return e.settingsOf(group).Describe(&e.settings)
}

func (h *handler) DescribeGroupConfig(c *protocol.DescribeGroupConfig, req protocol.Request) {
	e := (*Engine)(h)
	e.reply(req, protocol.None, &protocol.DescribeConfigsReply{Entries: e.GroupConfigs(c.Group)})
}
