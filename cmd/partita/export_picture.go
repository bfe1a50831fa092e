package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"partita/engine/base/texts"
	"partita/engine/room/capture"
	"partita/engine/script"
	"partita/web/site/i18n"
	"partita/web/site/page"
)

// pictureFlags are the flags of "partita export --svg".
type pictureFlags struct {
	file, view           string
	still, stills, sheet bool
	width, height        int32
	length, last         time.Duration
}

func (f *pictureFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&f.file, "svg", "", "write a picture that moves by itself to this `file`")
	flags.BoolVar(&f.still, "still", false, "write only the last moment of the picture")
	flags.BoolVar(&f.stills, "stills", false, "write the still of each step: figure.svg becomes figure-1.svg, figure-2.svg and so on")
	flags.BoolVar(&f.sheet, "sheet", false, "write the numbered stills of all steps as one sheet")
	flags.StringVar(&f.view, "view", "", "`view` of the picture: topic or brokers (default: the script's \"# view:\")")
	flags.DurationVar(&f.length, "for", 0, "how long the picture moves (default: to the script's end, or 20s without captions)")
	flags.DurationVar(&f.last, "last", 0, "show this last part of a script without captions, such as a saved run, instead of what follows it")
	flags.Int32Var(&f.width, "width", 0, "width of the stage in `pixels`, from 288 to 1600; below 720 it has the layout for phones (default 768)")
	flags.Int32Var(&f.height, "height", 0, "height of the stage in `pixels`, up to 1000 (default: as the stage needs)")
	for _, name := range []string{"still", "stills", "sheet", "view", "for", "last", "width", "height"} {
		requireOneOf(flags, name, "only a picture has that", "svg")
	}
}

func (f *pictureFlags) check() error {
	switch {
	case f.view != "" && !script.IsView(f.view):
		return fmt.Errorf("--view must be topic or brokers, not %q", f.view)
	case f.width != 0 && (f.width < 288 || f.width > 1600):
		return errors.New("--width must be from 288 to 1600")
	case f.height != 0 && (f.height < 72 || f.height > 1000):
		return errors.New("--height must be from 72 to 1000")
	case f.length < 0 || f.last < 0:
		return errors.New("--for and --last must not be negative")
	}
	return nil
}

// writePicture writes the SVG file of a script, and prints the Markdown that shows it.
func (j *job) writePicture(l i18n.Lang, source, text string, f *pictureFlags) error {
	if err := f.check(); err != nil {
		return err
	}
	options := capture.Options{Limits: j.limits, Width: f.width, Height: f.height, Scene: f.view, LengthMs: int(f.length.Milliseconds()), LastMs: int(f.last.Milliseconds())}
	if f.stills || f.sheet {
		return j.writeStills(l, source, text, options, f)
	}
	drawn, err := page.DrawScript(l, text, options, f.still)
	if err != nil {
		return fmt.Errorf("%s: %s", source, l.Translate(texts.ErrorPhrase(err)))
	}
	if err := replaceFile(f.file, []byte(drawn.File+markupSignature)); err != nil {
		return err
	}
	alt := strings.NewReplacer(`\`, `\\`, "[", `\[`, "]", `\]`).Replace(drawn.Alt)
	fmt.Fprintf(j.out, "It is in %s, with %d kB. In Markdown:\n\n![%s](%s)\n", filepath.Clean(f.file), (len(drawn.File)+999)/1000, alt, filepath.ToSlash(f.file))
	return nil
}

// writeStills writes the stills of a script's steps, as one sheet or as one file each.
func (j *job) writeStills(l i18n.Lang, source, text string, o capture.Options, f *pictureFlags) error {
	o.IsWhole = true
	p, err := page.CaptureScript(l, text, o)
	if err != nil {
		return fmt.Errorf("%s: %s", source, l.Translate(texts.ErrorPhrase(err)))
	}
	write := func(file, content string) error {
		err := replaceFile(file, []byte(content+markupSignature))
		if err == nil {
			fmt.Fprintf(j.out, "Wrote %s.\n", filepath.Clean(file))
		}
		return err
	}
	if f.sheet {
		return write(f.file, p.Sheet())
	}
	for i, step := range p.StepFiles() {
		if err := write(fmt.Sprintf("%s-%d.svg", strings.TrimSuffix(f.file, ".svg"), i+1), step.File); err != nil {
			return err
		}
	}
	return nil
}
