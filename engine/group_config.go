package engine

import (
	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/setting"
)

// groupSettings holds the settings that were set for one group. The group does not have to exist.
type groupSettings struct {
	name string
	setting.Group
}

// settingsOf returns the settings that were set for a group, or nil if it has none.
func (e *Engine) settingsOf(group string) *setting.Group {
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
func (e *Engine) groupSetting(group string, s setting.OfGroup) int64 {
	return e.settingsOf(group).Get(&e.settings, s)
}

// kindSettings lists the settings that each kind of group has under a name of its own.
var kindSettings = [...]struct {
	heartbeat, session, assignMs setting.OfGroup
	maxSize                      setting.OfBroker
}{
	protocol.GroupConsumer: {setting.GroupHeartbeat, setting.GroupSession, setting.GroupAssignMs, setting.ModernMaxSize},
	protocol.GroupShare:    {setting.GroupShareHeartbeat, setting.GroupShareSession, setting.GroupShareAssignMs, setting.ShareMaxSize},
	protocol.GroupStreams:  {setting.GroupStreamsHeartbeat, setting.GroupStreamsSession, setting.GroupStreamsAssignMs, setting.StreamsMaxSize},
}

// timingSettings returns the settings for the heartbeat interval and the session timeout of a group that is not
// classic.
func (g *group) timingSettings() (heartbeat, session setting.OfGroup) {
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
	own := setting.Group{}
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
	e.groups.mostDeliveries = max(e.groups.mostDeliveries, own.Get(&e.settings, setting.GroupShareDeliveries))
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
