package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"partita/engine/console"
	"partita/engine/course/lesson"
	"partita/web"
	"partita/web/site/i18n"
)

func (p *program) export() *cobra.Command {
	var single, scorm, taught, language, lessons string
	cmd := &cobra.Command{
		Use:   "export FOLDER | export --single FILE SCRIPT | export --scorm FILE SCRIPT",
		Short: "Export the playground as a static site, or a figure or a lesson as one file",
		Long: "Write the playground as files into a folder. Any web server can serve them, under any path:\n" +
			"the engine runs in the page. Links to a run work there as they do here, and so does embed.js\n" +
			"for figures in other pages. Its live room is shared by the tabs of one browser; other people and\n" +
			"Kafka clients need partita serve. With --lessons, your own lessons come before Partita's.\n\n" +
			"With --single, write one file that plays a script: offline, from a disk, in a sandbox. SCRIPT is\n" +
			"a file, - for standard input, or a link to a run.\n\n" +
			"With --scorm, write the same as a lesson for Moodle, Canvas and others that take SCORM 1.2. The\n" +
			"score is the share of the script's goals that a learner reaches. Reaching all goals is a pass.\n" +
			"The export refuses a goal that is reached by waiting, or by none of the figure's buttons.\n\n" +
			"Both flags also accept a lesson instead of SCRIPT: --lesson NAME for a lesson of Partita, or\n" +
			"--lesson FILE for your own. A lesson's name is the last part of its address under /learn.",
		Example: `  partita export site
  partita export site --lessons lessons
  partita export --single figure.html run.partita
  partita export --scorm rebalance.zip run.partita
  partita export --scorm consumers.zip --lesson idle-consumer`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			l := i18n.Lang(language)
			switch {
			case len(args) == 0 && taught == "":
				return errors.New("an argument is missing. Name a FOLDER for the site, or a SCRIPT after --single FILE or --scorm FILE")
			case len(args) > 0 && taught != "":
				return fmt.Errorf("one file cannot show both the lesson %s and %s. Omit one of them", taught, args[0])
			case !slices.Contains(i18n.All(), l):
				return fmt.Errorf("--lang must be one of %v, not %q", i18n.All(), l)
			case single+scorm == "":
				return p.writeSite(cmd.Context(), args[0], lessons)
			case taught != "":
				one, err := singleLesson(l, taught)
				return p.writeSingle(single, scorm, one, err)
			}
			one, err := p.figure(cmd.InOrStdin(), l, args[0])
			if err == nil && scorm != "" {
				one.Title = strings.TrimSuffix(filepath.Base(scorm), filepath.Ext(scorm))
			}
			return p.writeSingle(single, scorm, one, err)
		},
	}
	cmd.Flags().StringVar(&single, "single", "", "write a figure or a lesson as one `file`")
	cmd.Flags().StringVar(&scorm, "scorm", "", "write a zip `file` for learning platforms; the file's name becomes the figure's title")
	cmd.Flags().StringVar(&taught, "lesson", "", "`name` of the lesson to export, such as idle-consumer, or the file of your own lesson")
	cmd.Flags().StringVar(&lessons, "lessons", "", "`folder` with your own lessons, which the site shows before Partita's")
	cmd.Flags().StringVar(&language, "lang", string(i18n.English), "`language` of the exported file: en or ko")
	requireOneOf(cmd.Flags(), "lang", "the site has every language", "single", "scorm")
	requireOneOf(cmd.Flags(), "lesson", "the site has all lessons, and takes your own with --lessons FOLDER", "single", "scorm")
	cmd.MarkFlagsMutuallyExclusive("single", "scorm", "lessons")
	return cmd
}

// writeSite exports the site to dir, with the own lessons of a folder.
func (p *program) writeSite(ctx context.Context, dir, lessons string) error {
	own, err := lessonFolder(lessons)
	if err == nil {
		err = web.Export(ctx, dir, own)
	}
	if err == nil {
		fmt.Fprintf(p.out, "The site is in %s: serve that folder as it is.\n"+
			"Let the web server send the .gz files in it (nginx: gzip_static on), or visitors load four times as much.\n", filepath.Clean(dir))
	}
	return err
}

// figure returns an embeddable figure that plays a script, as a single file. The parameter source is a script
// file, "-" for stdin, or a link to a saved simulation run.
func (p *program) figure(in io.Reader, l i18n.Lang, source string) (one *web.Single, err error) {
	var text string
	if strings.Contains(source, "#") {
		text, err = web.ScriptFromLink(source)
	} else {
		text, err = readFile(source, in)
		text = withoutRecordedOutput(text)
	}
	if err != nil {
		return nil, err
	}
	if one, err = web.SingleFigure(l, text); err != nil {
		return nil, fmt.Errorf("%s: %w", source, err)
	}
	return one, nil
}

// singleLesson returns a lesson for export as one file. name is the name of a built-in lesson or the path of a
// Markdown file. A language in the file name, as in who-decides.ko.md, overrides l.
func singleLesson(l i18n.Lang, name string) (*web.Single, error) {
	from, own := lesson.Built(), strings.HasSuffix(name, ".md")
	if own {
		from = os.DirFS(filepath.Dir(name))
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
