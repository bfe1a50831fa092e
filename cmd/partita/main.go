// Command partita serves the pages and live rooms, exports figures, and runs scripts.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"
)

// Help lists the commands in the order in which they are added, so that the common commands come first.
func init() { cobra.EnableCommandSorting = false }

func main() {
	p := program{in: os.Stdin, out: os.Stdout, errors: os.Stderr, screen: terminal(os.Stderr)}
	if err := p.run(signalContext(), os.Args[1:]...); err != nil {
		if _, told := errors.AsType[logged](err); !told {
			fmt.Fprintln(escaper{os.Stderr}, "partita:", err)
		}
		os.Exit(exitCode(err))
	}
}

// exitCode returns the exit code for the error of a command.
func exitCode(err error) int {
	if errors.Is(err, errInterrupted) {
		return 130 // as shells report a program that Ctrl-C has ended
	}
	return 1
}

// program holds the input and output of one run of partita, so that tests can run commands without a new process.
type program struct {
	in     io.Reader
	out    io.Writer
	errors io.Writer
	screen io.Writer        // terminal for progress lines; nil turns them off
	ready  func(url string) // called once the server listens; may be nil
}

// run executes one command line. It returns when the command finishes or ctx is cancelled.
func (p *program) run(ctx context.Context, args ...string) error {
	p = p.withEscaping()
	if p.in != nil {
		p.in = interruptible{ctx, p.in}
	}
	root := p.commands()
	root.SetArgs(args)
	return root.ExecuteContext(ctx)
}

// commands returns the root command with all subcommands.
func (p *program) commands() *cobra.Command {
	root := &cobra.Command{
		Use:   "partita",
		Short: "A Kafka you can watch",
		Example: `  partita serve                   serve the playground at http://127.0.0.1:8080
  partita run rebalance.txt       run a script on a simulated cluster
  partita export site             write the pages into the folder site`,
		SilenceUsage:  true,
		SilenceErrors: true,

		PersistentPreRunE: func(cmd *cobra.Command, _ []string) error { return checkFlagDependencies(cmd) },
	}
	// Cobra's own --version needs a template for this format, and package text/template adds 4 MB to the program.
	version := root.Flags().BoolP("version", "v", false, "print the version")
	root.RunE = func(cmd *cobra.Command, _ []string) error {
		if !*version {
			return cmd.Help()
		}
		_, err := fmt.Fprint(p.out, versionLine())
		return err
	}
	root.SetOut(p.out)
	root.SetErr(p.errors)
	addGroup(root, "Serve and publish:", p.serve(), p.export())
	addGroup(root, "Simulate:", p.script(), p.lesson(), p.importing())
	root.AddCommand(p.version(), p.licences())
	root.SetIn(p.in)
	root.SetFlagErrorFunc(flagError)
	return root
}
