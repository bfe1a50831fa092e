package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"partita/engine/console"
	"partita/engine/course/lesson"
	"partita/engine/sim"
	"partita/web"
	"partita/web/site/i18n"
)

func (p *program) export() *cobra.Command {
	var single, scorm, taught, language, lessons string
	var picture pictureFlags
	var figures, full bool
	var limits fileLimits
	cmd := &cobra.Command{
		Use:   "export FOLDER | export --svg FILE SCRIPT | export --single FILE SCRIPT",
		Short: "Write a figure as an SVG or HTML file, or the whole site as static files",
		Long: "With --svg, write a picture of a script. It moves by itself in a README or a page, and needs no\n" +
			"other file. SCRIPT is a file, - for standard input, or a link to a run. Each \"# caption:\" ends a step.\n" +
			"Add --stills for one file of each step, or --sheet for all steps on one sheet.\n\n" +
			"With --single, write an interactive figure as one HTML file, which also works offline.\n\n" +
			"With --scorm, write the same for Moodle, Canvas and others that take SCORM 1.2. The score is the\n" +
			"share of the script's goals that a learner reaches. The export refuses a goal that is reached by\n" +
			"waiting, or by none of the figure's buttons. --single and --scorm also take --lesson instead of SCRIPT.\n\n" +
			"With --figures, write the few files that serve all interactive figures of your own site.\n\n" +
			"Without these flags, write the whole site into FOLDER. Any web server can serve it, under any path.\n" +
			"Its live room is shared by the tabs of one browser. Other people and Kafka clients need partita serve.",
		Example: `  partita export --svg figure.svg run.partita
  partita export --svg handout.svg --sheet run.partita
  partita export --single figure.html run.partita
  partita export --scorm consumers.zip --lesson idle-consumer
  partita export --figures docs/partita
  partita export site --lessons lessons`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			l := i18n.Lang(language)
			if err := cmp.Or(checkExportFile(cmd.Flags()), limits.check()); err != nil {
				return err
			}
			switch {
			case len(args) == 0 && taught == "":
				return errors.New("an argument is missing. Name a FOLDER for the site, or a SCRIPT after --svg FILE, --single FILE or --scorm FILE")
			case len(args) > 0 && taught != "":
				return fmt.Errorf("one file cannot show both the lesson %s and %s. Omit one of them", taught, args[0])
			case !slices.Contains(i18n.All(), l):
				return fmt.Errorf("--lang must be one of %v, not %q", i18n.All(), l)
			case figures:
				return p.writeFigureFolder(args[0], full)
			case picture.file+single+scorm == "":
				return p.writeSite(cmd.Context(), args[0], lessons, limits)
			case taught != "":
				return p.guard(&limits, taught, func(j *job) error {
					one, err := singleLesson(l, taught, limits.limits())
					return j.writeSingle(single, scorm, one, err)
				})
			}
			text, err := readScript(cmd.InOrStdin(), args[0], limits.limits())
			if err != nil {
				return err
			}
			return p.guard(&limits, args[0], func(j *job) error {
				if picture.file != "" {
					return j.writePicture(l, args[0], text, &picture)
				}
				one, err := web.SingleFigure(l, text, j.limits)
				if err != nil {
					return fmt.Errorf("%s: %w", args[0], err)
				}
				if scorm != "" {
					one.Title = strings.TrimSuffix(filepath.Base(scorm), filepath.Ext(scorm))
				}
				return j.writeSingle(single, scorm, one, nil)
			})
		},
	}
	picture.add(cmd.Flags())
	limits.register(cmd.Flags())
	cmd.Flags().BoolVar(&figures, "figures", false, "write only the files that serve interactive figures into FOLDER")
	cmd.Flags().BoolVar(&full, "full", false, "add the files for figures with real tabs or with Kafka's tools")
	requireOneOf(cmd.Flags(), "full", "the site has these files anyway", "figures")
	cmd.Flags().StringVar(&single, "single", "", "write a figure or a lesson as one `file`")
	cmd.Flags().StringVar(&scorm, "scorm", "", "write a zip `file` for learning platforms; the file's name becomes the figure's title")
	cmd.Flags().StringVar(&taught, "lesson", "", "`name` of the lesson to export, such as idle-consumer, or the file of your own lesson")
	cmd.Flags().StringVar(&lessons, "lessons", "", "`folder` with your own lessons, which the site shows before Partita's")
	cmd.Flags().StringVar(&language, "lang", string(i18n.English), "`language` of the exported file: en or ko")
	requireOneOf(cmd.Flags(), "lang", "the site has every language", "svg", "single", "scorm")
	requireOneOf(cmd.Flags(), "lesson", "the site has all lessons, and takes your own with --lessons FOLDER", "single", "scorm")
	cmd.MarkFlagsMutuallyExclusive("svg", "figures", "single", "scorm", "lessons")
	cmd.MarkFlagsMutuallyExclusive("still", "stills", "sheet")
	return cmd
}

// checkExportFile checks the flag that names the file to write, if the command line has such a flag.
func checkExportFile(flags *pflag.FlagSet) error {
	for _, name := range []string{"svg", "single", "scorm"} {
		flag := flags.Lookup(name)
		switch {
		case !flag.Changed:
		case flag.Value.String() == "":
			return fmt.Errorf("--%s needs the name of a file", name)
		default:
			return checkOutput(name, flag.Value.String(), flags.Arg(0))
		}
	}
	return nil
}

// siteTime is added to --max-time for the pages that are not the user's.
const siteTime = time.Minute

// writeSite exports the site to dir, with the own lessons of a folder.
func (p *program) writeSite(ctx context.Context, dir, lessons string, limits fileLimits) error {
	own, err := lessonFolder(lessons, limits.limits())
	if err == nil && own != nil {
		limits.time += siteTime
		err = p.guard(&limits, lessons, func(*job) error { return web.Export(ctx, dir, own) })
	} else if err == nil {
		err = web.Export(ctx, dir, nil)
	}
	if err == nil {
		fmt.Fprintf(p.out, "The site is in %s: serve that folder as it is.\n", filepath.Clean(dir))
	}
	return err
}

// writeFigureFolder writes the files that serve the interactive figures of another site.
func (p *program) writeFigureFolder(dir string, full bool) error {
	files, err := web.FigureFolder(full)
	if err == nil {
		err = web.WriteFiles(dir, files)
	}
	if err == nil {
		fmt.Fprintf(p.out, "%d files are in %s. Publish that folder, and load its embed.js in each page with figures.\n", len(files), filepath.Clean(dir))
	}
	return err
}

// readScript returns the script in a file, in the standard input for "-", or in a link to a run.
func readScript(in io.Reader, source string, limits sim.Limits) (string, error) {
	if strings.Contains(source, "#") && !fileExists(source) {
		return web.ScriptFromLink(source)
	}
	text, err := readFile(source, in, limits)
	return withoutRecordedOutput(text), err
}

// singleLesson returns a lesson for export as one file. name is the name of a built-in lesson or the path of a
// Markdown file. A language in the file name, as in who-decides.ko.md, overrides l.
func singleLesson(l i18n.Lang, name string, limits sim.Limits) (*web.Single, error) {
	from, own := lesson.Built(), strings.HasSuffix(name, ".md")
	if own {
		from = confinedFolder{filepath.Dir(name), limits}
		language := ""
		if name, language, _ = strings.Cut(strings.TrimSuffix(filepath.Base(name), ".md"), "."); slices.Contains(i18n.All(), i18n.Lang(language)) {
			l = i18n.Lang(language)
		}
	}
	one, err := lesson.Read(from, name, string(l))
	switch {
	case err != nil && !own:
		return nil, fmt.Errorf("no lesson is called %s. Did you mean %s? For your own lesson, name its file: --lesson who-decides.md", name, nearestLesson(name))
	case err != nil:
		return nil, err
	}
	return web.SingleLesson(l, one)
}

// nearestLesson returns the built-in lesson name that is most similar to name. It uses cobra's command
// suggestions.
func nearestLesson(name string) string {
	var all cobra.Command
	course, err := lesson.Load(lesson.Built(), "")
	if err != nil {
		panic(err) // the lessons are embedded, and a test loads them
	}
	for _, one := range course.Lessons() {
		all.AddCommand(&cobra.Command{Use: one.Name, Run: func(*cobra.Command, []string) {}})
	}
	for {
		if near := all.SuggestionsFor(name); len(near) > 0 {
			return near[0]
		}
		all.SuggestionsMinimumDistance++
	}
}

// writeSingle writes a figure or a lesson as an HTML file or as a SCORM package. If err is not nil, it only
// returns err.
func (p *program) writeSingle(single, scorm string, one *web.Single, err error) error {
	if err != nil {
		return err
	}
	file, pack, says := single, one.HTML, "It is in %s, which needs no server and no network.\n"
	if scorm != "" {
		file, pack, says = scorm, one.Scorm, "It is in %s: add that to a course as a SCORM package.\n"
	}
	content, err := pack()
	if err != nil {
		return err
	}
	if scorm == "" { // A zip file already has the signature as its comment.
		content = append(content, markupSignature...)
	}
	if err := replaceFile(file, content); err != nil {
		return err
	}
	fmt.Fprintf(p.out, says, filepath.Clean(file))
	return nil
}

// withoutRecordedOutput removes the recorded output from a script. The remaining lines keep their line numbers.
func withoutRecordedOutput(text string) string {
	lines := make([]string, strings.Count(text, "\n")+1)
	for _, e := range console.Entries(text) {
		if e.Number > 0 { // Number is 0 for indented text before the first line
			lines[e.Number-1] = e.Line
		}
	}
	return strings.TrimRight(strings.Join(lines, "\n"), "\n")
}
