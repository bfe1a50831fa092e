package console

import (
	"strconv"

	"partita/engine/base/texts"
	"partita/engine/console/shell"
	"partita/engine/console/tools"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// runTool runs one of Kafka's tools (package tools) against the runner's world. It reports whether the world keeps the
// command in the terminal: that is a program that waits, or a command that has changed the cluster.
func runTool(r *script.Runner, c *shell.Command, terminal int) (kept bool) {
	if !r.Check(tools.InlineFile(c)) {
		return false
	}
	line, title, printed := c.String(), shell.Join(c.Args), []string(nil)
	if terminal > 0 {
		c.Tee = func(line string) { printed = append(printed, line) }
	}
	if inner, prefix := cutContainer(c.Args); prefix != "" {
		c.Warn(texts.Say("Note: no container is needed here. The command runs without {0}.", prefix))
		c.Args = inner
	}
	var ran tools.Result
	r.RunTool(line, func() script.ToolEffect {
		ran = tools.Run(r, c, terminal, title)
		switch {
		case r.Err() != nil:
		case ran.Started:
			r.World.Terminals.Print(r.World.Terminals.Foreground(max(terminal, 0)), printed...)
			ran.Line = script.InTerminal(max(terminal, 0), line)
		case ran.Sent && terminal > 0 && c.IsAlone() && !ran.Scripted:
			r.World.Terminals.Add(sim.Program{Terminal: terminal, Command: line}, printed...)
			ran.Line = script.InTerminal(terminal, line)
		}
		kept = ran.Line != "" && terminal > 0
		if ran.Producer != nil && ran.Line == "" {
			ran.Line = script.InTerminal(0, line) // this form does not wait, because the timeline has the wait as time
		} else if ran.Sent && ran.Producer == nil {
			r.World.EndAdminTool()
		}
		return ran.ToolEffect
	})
	if ran.Started && terminal == tools.NoTerminal {
		waitForPipe(r, c, ran.IdleMs)
	}
	if ran.Producer != nil && terminal == tools.NoTerminal {
		r.WaitForTool()
		reportFailedRecords(r, c, &ran)
	}
	return kept
}

// reportFailedRecords prints the error of a producer that has given up on records. Kafka's console producer only logs
// such an error, but kcat also fails.
func reportFailedRecords(r *script.Runner, c *shell.Command, ran *tools.Result) {
	code := ran.Producer.LastFailure()
	switch name, _ := tools.CutName(c.Args[0]); {
	case code == protocol.None:
	case name == "kcat":
		r.Fail("% Delivery failed for message: " + code.String())
	default:
		c.Warn("ERROR Error when sending message to topic " + ran.Topic + ": " + code.String())
	}
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
