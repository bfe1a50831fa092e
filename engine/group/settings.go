package group

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// settings holds the settings that were set for one group. The group does not have to exist.
type settings struct {
	name string
	config.Group
}

// settingsOf returns the settings that were set for a group, or nil if it has none.
func (st *Store) settingsOf(group string) *config.Group {
	for _, s := range st.overrides {
		if s.name == group {
			return &s.Group
		}
	}
	return nil
}

// GroupsWithSettings returns the names of the groups that have their own settings. The most recently changed group
// is last.
func (st *Store) GroupsWithSettings() (names []string) {
	for _, s := range st.overrides {
		names = append(names, s.name)
	}
	return names
}

// groupSetting returns the effective value of a setting for a group.
func (st *Store) groupSetting(group string, s config.OfGroup) int64 {
	return st.settingsOf(group).Get(st.settings, s)
}

// kindSettings lists the settings that each kind of group has under a name of its own.
var kindSettings = [...]struct {
	heartbeat, session, assignMs config.OfGroup
	maxSize                      config.OfBroker
}{
	protocol.GroupConsumer: {config.GroupHeartbeat, config.GroupSession, config.GroupAssignMs, config.ConsumerMaxSize},
	protocol.GroupShare:    {config.GroupShareHeartbeat, config.GroupShareSession, config.GroupShareAssignMs, config.ShareMaxSize},
}

// timingSettings returns the settings for the heartbeat interval and the session timeout of a group that is not
// classic.
func (g *group) timingSettings() (heartbeat, session config.OfGroup) {
	return kindSettings[g.kind].heartbeat, kindSettings[g.kind].session
}

// AlterGroupConfig changes the settings of one group. The group does not have to exist.
func (co *Coordinator) AlterGroupConfig(c *protocol.AlterGroupConfig, req protocol.Request) {
	if c.Group == "" {
		co.k.Refuse(req, protocol.InvalidRequest, "Default group resources are not allowed.")
		return
	}
	if len(c.Group) > maxName {
		co.k.Reply(req, protocol.InvalidRequest, nil)
		return
	}
	own := config.Group{}
	if s := co.settingsOf(c.Group); s != nil {
		own = *s
	}
	own, wrong := own.With(c.Entries, co.settings)
	if wrong != "" {
		co.k.Refuse(req, protocol.InvalidConfig, wrong)
		return
	}
	co.overrides = lists.RemoveFunc(co.overrides, func(s *settings) bool { return s.name == c.Group })
	if !own.Empty() {
		co.overrides = append(co.overrides, &settings{c.Group, own})
	}
	co.maxDeliveries = max(co.maxDeliveries, own.Get(co.settings, config.GroupShareDeliveries))
	for _, entry := range c.Entries {
		text := c.Group + ": " + entry.Name
		if !entry.Unset {
			text += "=" + entry.Value
		}
		co.emit(protocol.Event{Kind: protocol.KindGroupConfig, Session: req.From, Offset: protocol.Offset(len(c.Group)), Bytes: []byte(text)})
	}
	co.k.Reply(req, protocol.None, nil)
}

// GroupConfigs returns the settings of a group. The group does not have to exist.
func (st *Store) GroupConfigs(group string) []protocol.DescribedConfig {
	return st.settingsOf(group).Describe(st.settings)
}

// DescribeGroupConfig replies with GroupConfigs.
func (co *Coordinator) DescribeGroupConfig(c *protocol.DescribeGroupConfig, req protocol.Request) {
	co.k.Reply(req, protocol.None, &protocol.DescribeConfigsReply{Entries: co.GroupConfigs(c.Group)})
}
