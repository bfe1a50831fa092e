package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

func linkVerbs() []verb {
	return []verb{
		{words: "link cut", form: "w|w", settings: "direction", run: cutLink,
			equivalent: equivalent{text: texts.Say("iptables -A INPUT -s (the other end) -j DROP")}},
		{words: "link heal", form: "|ww", settings: "direction", run: cutLink,
			equivalent: equivalent{text: texts.Say("iptables -D INPUT -s (the other end) -j DROP")}},
		faultVerb("drop", func(f *sim.Faults, n, _ int64) { f.Drop = n }),
		faultVerb("duplicate", func(f *sim.Faults, n, _ int64) { f.Duplicate = n }),
		faultVerb("reorder", func(f *sim.Faults, n, _ int64) { f.Reorder = n }),
		faultVerb("delay", func(f *sim.Faults, n, by int64) {
			if f.Delay, f.DelayMs = n, by; n == 0 { // 0% ends the fault, so clear the delay too
				f.DelayMs = 0
			}
		}),
		faultVerb("jitter", func(f *sim.Faults, n, _ int64) { f.JitterMs = n }),
		{words: "link", settings: "latency", run: link},
		{words: "skew", form: "ww", run: skew, equivalent: equivalent{text: texts.Say("date -s (a wrong time), on the machine of {0}", "@1")}},
	}
}

// cutLink runs "link cut" and "link heal", between two brokers or between a client and brokers. The direction
// "out" is from the first named end to the second, and "in" is the reverse.
func cutLink(r *Runner, a *args) {
	cut := a.Words[1] == "cut"
	out, in := r.directions(a)
	if len(a.words) == 0 {
		r.World.HealNetworks()
		r.World.Call(&protocol.HealLink{}, nil)
		return
	}
	second := int32(0)
	if len(a.words) > 1 {
		second = r.broker(a.words[1])
	}
	first := a.words[0]
	if first[0] < '0' || first[0] > '9' {
		if r.err == nil && !r.World.Cut(first, second, out, in, cut) {
			r.Fail(r.noClient(first))
		}
		return
	}
	one := r.broker(first)
	for i, wanted := range [...]bool{out, in} {
		from, to := one, second
		if i == 1 {
			from, to = second, one
		}
		if wanted && r.err == nil {
			var cmd protocol.Command = &protocol.HealLink{From: from, To: to}
			if cut {
				cmd = &protocol.CutLink{From: from, To: to}
			}
			r.brokerCall(cmd, "")
		}
	}
}

// directions parses the direction= setting: "out" selects requests and "in" selects responses. Without the
// setting, both are selected.
func (r *Runner) directions(a *args) (out, in bool) {
	direction, given := a.setting("direction")
	out, in = direction != "in", direction != "out"
	if given && out && in {
		r.Fail(texts.Say("direction must be out or in. Omit it for both directions."))
	}
	return out, in
}

func (r *Runner) noClient(name string) string {
	m := missing{what: texts.Say("consumer or producer"), name: name}
	for _, c := range r.World.Consumers() {
		m.addCandidate(c.Name)
	}
	for _, p := range r.World.Producers() {
		m.addCandidate(p.Name)
	}
	for _, name := range r.World.Engine().ClientIDsFrom(protocol.WireSessions) {
		m.addCandidate(name)
	}
	return m.text()
}

// faultVerb returns a script command that sets one kind of fault on a client's network links. The fault applies to
// one broker or all brokers, and to one direction or both. The value 0 ends the fault. "link drop" and "link
// delay" also accept a request name instead of a percentage.
func faultVerb(second string, set func(f *sim.Faults, n, by int64)) verb {
	words := "link " + second
	known, chooses := "direction", second == "drop" || second == "delay"
	switch second {
	case "drop":
		known = "times direction"
	case "delay":
		known = "by times direction"
	}
	return verb{words: words, form: "ww|w", settings: known,
		equivalent: equivalent{text: texts.Say("tc qdisc add dev eth0 root netem {0}, on the machine of {1}", second, "@2")}, run: func(r *Runner, a *args) {
			broker := int32(0)
			last := a.words[len(a.words)-1]
			if len(a.words) == 3 {
				broker = r.broker(a.words[1])
			}
			by := int64(500)
			if text, ok := a.setting("by"); ok {
				by = min(r.duration(text), MaxLatencyMs)
			}
			if chooses && (last[0] < '0' || last[0] > '9') {
				if second == "drop" {
					by = 0
				}
				r.setRequestFault(a, sim.RequestFault{Request: last, Broker: broker, DelayMs: by})
				return
			}
			n := int64(0)
			switch _, times := a.setting("times"); {
			case second == "jitter":
				n = min(r.duration(last), MaxLatencyMs)
			case times:
				r.Fail(texts.Say("times= needs the name of a request. Example: {0} p1 Produce times=2", words))
			default:
				n = r.percent(last)
			}
			out, in := r.directions(a)
			if (second == "duplicate" || second == "reorder") && r.World.IsOutsideClient(a.words[0]) {
				r.Fail(texts.Say("TCP delivers the data of {0} once and in order. Use link drop, delay, jitter or cut.", texts.Excerpt(a.words[0])))
			}
			if r.err == nil && !r.World.SetFaults(a.words[0], broker, out, in, func(f *sim.Faults) { set(f, n, by) }) {
				r.Fail(r.noClient(a.words[0]))
			}
		}}
}

// setRequestFault drops or delays a client's next requests with a given name. With direction=in it drops or delays
// their responses instead.
func (r *Runner) setRequestFault(a *args, next sim.RequestFault) {
	next.Times = 1
	if text, ok := a.setting("times"); ok {
		next.Times = r.Number("times", text, 0, 1000)
	}
	direction, given := a.setting("direction")
	if next.Answer = direction == "in"; given && !next.Answer && direction != "out" {
		r.Fail(texts.Say("direction must be out (the request) or in (its answer)."))
	}
	if !strings.Contains(" "+sim.Requests+" ", " "+next.Request+" ") {
		r.Fail(texts.Say("{0} is neither a percentage nor a client's request. Use a value such as 10%, or choose from: {1}", texts.Excerpt(next.Request), sim.Requests))
	}
	if r.err == nil && !r.World.SetRequestFault(a.words[0], next) {
		r.Fail(r.noClient(a.words[0]))
	}
}

// percent parses a percentage such as 10% or 2.5% and returns it in thousandths.
func (r *Runner) percent(text string) int64 {
	number, _ := strings.CutSuffix(text, "%")
	n, ok := thousandths(number)
	if !ok || n > 100_000 {
		r.Fail(texts.Say("{0} is not a percentage. Use a value such as 10% or 0%.", texts.Excerpt(text)))
	}
	return n / 100
}

// skew sets a client's wall clock ahead or behind by a duration.
func skew(r *Runner, a *args) {
	text, behind := strings.CutPrefix(a.words[1], "-")
	ms := r.duration(strings.TrimPrefix(text, "+"))
	if behind {
		ms = -ms
	}
	if r.err == nil && !r.World.SetSkew(a.words[0], ms) {
		r.Fail(r.noClient(a.words[0]))
	}
}
