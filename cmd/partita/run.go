package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"partita/engine/base/texts"
	"partita/engine/console"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/script"
	"partita/engine/simtest"
)

func (p *program) script() *cobra.Command {
	var seed uint64
	var check bool
	var save string
	var limits fileLimits
	cmd := &cobra.Command{
		Use:   "run FILE",
		Short: "Run a script on a simulated cluster, or print the events of a saved run",
		Long: "Run a script, line by line, on a simulated cluster in virtual time, and print the output.\n" +
			"The run stops at the first line that fails. FILE - is standard input.\n" +
			"Text that is indented by four spaces is the recorded output of the line above it.\n" +
			"That text is not run. --check compares it with the actual output.\n\n" +
			"If FILE is a run that a server has saved, print its events with their times, one on each line.",
		Example: `  partita run rebalance.txt
  echo 'topic create orders partitions=3; show topics' | partita run -
  partita run failed.partita`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := limits.check(); err != nil {
				return err
			}
			text, err := readFile(args[0], cmd.InOrStdin(), limits.limits())
			if err != nil {
				return err
			}
			if room.IsRecording(text) && slices.ContainsFunc([]string{"seed", "save", "check"}, cmd.Flags().Changed) {
				return errors.New("--seed, --save and --check work only for a script, and this file is a saved run. Omit them")
			} else if room.IsRecording(text) {
				return p.guard(&limits, args[0], func(j *job) error { return j.tellStory(cmd.Context(), args[0], text) })
			}
			if save != "" && seed != 1 {
				return errors.New("--save needs seed 1, because the playground always uses that seed. Omit --seed")
			}
			if save != "" {
				if err := checkOutput("save", save, args[0]); err != nil {
					return err
				}
			}
			return p.guard(&limits, args[0], func(j *job) error { return j.play(cmd.Context(), args[0], text, seed, check, save) })
		},
	}
	cmd.Flags().Uint64Var(&seed, "seed", 1, "seed of all random choices")
	cmd.Flags().StringVar(&save, "save", "", "save the run, up to the line that failed, to a `file` that the playground opens")
	cmd.Flags().BoolVar(&check, "check", false, "print only the lines whose output differs from their recorded output")
	limits.register(cmd.Flags())
	return cmd
}

// play runs the lines of a script. If check is true, it compares their output with the recorded output instead of
// printing it.
func (j *job) play(ctx context.Context, file, text string, seed uint64, check bool, save string) (err error) {
	runner, foot := script.NewStandalone(seed, console.New(), j.limits), progress{screen: j.screen}
	lines, run := console.Entries(text), runner.Run
	if replay := simtest.NewReplay(text); replay != nil {
		if save != "" || seed != 1 {
			return errors.New("a script of the swarm has its own seed. Omit --seed and --save")
		}
		replay.Runner().World.Budget = runner.World.Budget
		runner, run = replay.Runner(), replay.Run
	}
	if save != "" {
		defer func() { err = errors.Join(err, saveRun(runner, save)) }()
	}
	defer foot.clear()
	from, to := protocol.Time(0), protocol.Time(0) // virtual time span of the current line, if it advances time
	at := console.Entry{}
	runner.World.Halt = func() bool {
		now := runner.World.Now()
		if to > from {
			foot.print("%s:%d: %s: %d %%", file, at.Number, at.Line, (now-from)*100/(to-from))
		} else {
			foot.print("%s:%d: %s: at %s", file, at.Number, at.Line, formatVirtualTime(now))
		}
		return ctx.Err() != nil
	}
	differ := 0
	for _, at = range lines {
		j.limits.BeginLine(at.Number)
		from, to = runner.World.Now(), 0
		if end, leaps := runner.ParseAdvance(at.Line); leaps {
			to = end
		}
		printed, err := run(at.Line)
		foot.clear()
		if ctx.Err() != nil {
			return fmt.Errorf("%s:%d: stopped at %s of virtual time", file, at.Number, formatVirtualTime(runner.World.Now()))
		}
		if now, had, differs := at.Differs(printed); check && differs {
			fmt.Fprintf(j.out, "%s:%d: %s\n    prints: %s\n    file:   %s\n", file, at.Number, at.Line, now, had)
			differ++
		} else if !check && printed != "" {
			fmt.Fprintln(j.out, printed)
			// Indented text counts as recorded output. Warn about it, because it may be commands that were indented by
			// mistake.
		} else if !check && at.Printed != "" {
			fmt.Fprintf(j.errors, "%s:%d: the indented text below this line is treated as recorded output, and is not run\n", file, at.Number)
		}
		if err != nil {
			return fmt.Errorf("%s:%d: %w", file, at.Number, err)
		}
	}
	if text := script.Unfired(runner.World); text != "" && !check {
		fmt.Fprintf(j.errors, "%s: %s\n", file, texts.Plain(text))
	}
	if differ > 0 {
		return fmt.Errorf("%s: %d of %d lines differ from their recorded output", file, differ, len(lines))
	}
	return nil
}

// saveRun writes the simulation so far to a file, as a script with timestamps. The playground can replay that
// script exactly.
func saveRun(runner *script.Runner, file string) error {
	runner.World.Budget = nil // The lines are also wanted after a limit has ended the run.
	lines, err := runner.Run("show script")
	if err != nil {
		return err
	}
	return replaceFile(file, []byte(lines+"\n"+scriptSignature))
}

// formatVirtualTime formats a simulated time as the duration since the world's start.
func formatVirtualTime(t protocol.Time) string { return (time.Duration(t) * time.Millisecond).String() }
