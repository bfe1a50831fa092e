package room

import (
	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim/picture"
)

// The line "room start" gives a live room a new cluster in which records flow and three consumers read. A live room
// cannot run ahead of the wall clock, so the new cluster begins in the past and runs until now.

// openingAgeMs is the age of the new cluster. It covers warmUp, group.initial.rebalance.delay.ms, and the 30 s
// that the ribbon shows.
const openingAgeMs = 36_000

// openingProducer has three customers for each of the six partitions.
const openingProducer = "producer add shop topic=" + TabsTopic + " rate=6/s keys=" + script.Customers + ",eva,amy,ben,gus,flo,leo,sue,tom,lea,joe,zoe,max values=" + script.Goods

// Open implements script.Seats. It starts the room if nobody uses it.
func (o *order) Open() string {
	r := o.r
	topics := 0
	r.world.Engine().Topics(func(t cluster.TopicView) bool {
		if !t.Internal {
			topics++
		}
		return topics < 2
	})
	if r.HasClass || r.wires > 0 || len(r.tabs)+len(r.world.Consumers())+len(r.world.Producers())+len(r.world.Goals.List) > 0 || topics > 1 || !r.IsPlaceholder(TabsTopic) {
		return ""
	}
	return o.Start()
}

// Start implements script.Seats. It replaces the cluster with the opening state. The ACLs stay, because they hold
// the rights of participants.
func (o *order) Start() string {
	r, w := o.r, o.r.world
	switch {
	case r.openWires > 0:
		return texts.Say("A real Kafka client is connected, and would lose its topics. Stop the client first.")
	case r.hasClientData:
		return texts.Say("A real Kafka client has written to this room, and its data would be lost. To discard the data, use: class restart")
	}
	now, start, acls := w.Now(), w.Now()-openingAgeMs, w.Engine().ACLs()
	r.forgetMembers()
	w.History.SetAuthor("")
	defer w.History.SetAuthor(o.by)
	w.ClearAt(start)
	w.Picture = picture.Choice{}
	r.builder.ClearNotes()
	if len(acls) > 0 {
		r.submit(0, protocol.AdminSession, 0, &protocol.CreateACLs{Rules: acls})
	}
	o.topicsChosen, o.groups = false, nil
	lines := []string{tabsTopic(&r.config), openingProducer}
	taken := o.TakenNames()
	for _, name := range [...]string{"Heron", "Lynx", "Otter"} {
		lines = append(lines, "consumer add "+script.FreeConsumerName(name, taken)+" group="+TabsGroup+" topics="+TabsTopic+" "+script.RoomConsumer)
	}
	runner := r.runner.ForWorld(w)
	runner.Edited = r.runner.Edited
	var err error
	for i := 0; i < len(lines) && err == nil; i++ {
		w.Advance(start.Plus(warmUp*protocol.Time(min(i, 1))), 0) // The clients wait until the topic has leaders.
		_, err = runner.Run(lines[i])
	}
	w.Advance(now, 0)
	r.starts++
	r.placeholder, r.news, r.report = 0, announcement{}, nil
	r.eachTab(func(s *session) {
		r.sendRoomSettings(s)
		r.sendOrder(s, orderSet, "process=", "")
		r.sendOrder(s, orderSet, "group.instance.id=", "")
	})
	if err != nil {
		return texts.ErrorPhrase(err)
	}
	return ""
}

// forgetMembers drops all that the room knows about the members and positions of its tabs.
func (r *Room) forgetMembers() {
	for _, t := range r.tabs {
		t.members, t.protocol = nil, groupProtocol{}
		if t.freeze.member != "" {
			t.freeze = freeze{}
			t.eachSession(func(s *session) { r.sendOrder(s, orderThaw, "", "") })
		}
		t.eachSession(func(s *session) { s.reads = nil })
		r.noteIfIdle(t)
	}
	clear(r.owners)
	r.forgetTabs()
}

// eachTab calls do for each open session of a tab.
func (r *Room) eachTab(do func(s *session)) {
	for _, s := range r.sessions {
		if s.tab != nil {
			do(s)
		}
	}
}

// The TabsTopic that NewLive creates is a placeholder until it gets a record, a setting or more partitions. An
// application that creates a topic with the same name replaces the placeholder.

// IsPlaceholder reports whether the named topic is the room's TabsTopic and is still unused.
func (r *Room) IsPlaceholder(name string) bool {
	topic, exists := r.world.Engine().Topic(name)
	if !exists || topic.ID != r.placeholder {
		return false
	}
	for i := range protocol.Partition(topic.Partitions) {
		if p, _ := r.world.Engine().Partition(topic.ID, i); p.LogEnd > 0 {
			return false
		}
	}
	return true
}

// DropPlaceholder deletes TabsTopic if it is a placeholder. It also deletes TabsGroup, unless that group has members.
func (r *Room) DropPlaceholder() {
	if r.IsPlaceholder(TabsTopic) {
		r.submit(0, protocol.AdminSession, 0, &protocol.DeleteTopic{Name: TabsTopic})
		r.submit(0, protocol.AdminSession, 0, &protocol.DeleteGroups{Groups: []string{TabsGroup}})
	}
}
