package full

import (
	"strconv"
	"strings"

	"partita/engine/console"
	"partita/engine/explain/remedy"
	"partita/engine/room"
	"partita/engine/script"
)

// trials implements room.Trials.
type trials struct{ *remedy.Set }

func startTrials(r *script.Runner) room.Trials {
	if set := console.Trials(r, remedy.Options{Promises: true}); set != nil {
		return trials{set}
	}
	return nil
}

func (t trials) Add(lines string) (id int, err error) {
	if err := t.Set.Add(lines); err != nil {
		return 0, err
	}
	for _, result := range t.Set.Report().Results {
		id = max(id, result.ID)
	}
	return id, nil
}

func (t trials) Report() string {
	report := t.Set.Report()
	return encodeReport(&report)
}

// Separators of the answer to "helps more". They are ASCII's record and unit separators, because scripts contain
// tabs and newlines.
const recordEnd, fieldEnd = "\x1e", "\x1f"

// encodeReport encodes a report for the page, which decodes it in web/ui/helps/trials.ts. The first field of each
// record gives the record's type:
//
//	h  done, time, ms between samples, cause, title of the chart, the chart's group
//	n  a note on how the copy differs from the original
//	r  id, outcome, label, lines, text, partial, single replica, ms until it works, ms until it
//	   has caught up, lost, twice, refused, lag, then each sample of the chart's line
func encodeReport(report *remedy.Report) string {
	var a helpsAnswer
	a.addTexts("h", flag(report.Done))
	a.addNumbers(int64(report.At), remedy.SampleMs)
	a.addTexts(report.Cause.Text, report.Chart, report.Group)
	for _, note := range report.Notes {
		a.beginRecord("n")
		a.addTexts(note)
	}
	for i := range report.Results {
		r := &report.Results[i]
		a.beginRecord("r")
		a.addNumbers(int64(r.ID))
		a.addTexts(r.Outcome.String(), r.Label, r.Lines, r.Text, flag(r.Partial), flag(r.SingleReplica))
		a.addNumbers(r.WorksMs, r.CaughtUpMs, r.Lost, r.Twice, r.Refused, r.Lag)
		a.addNumbers(r.Line...)
	}
	return string(a)
}

type helpsAnswer []byte

func (a *helpsAnswer) beginRecord(kind string) { *a = append(*a, recordEnd+kind+fieldEnd...) }

// addTexts appends fields. It removes separators from the texts, which can contain names that users chose.
func (a *helpsAnswer) addTexts(texts ...string) {
	for _, text := range texts {
		text = strings.ReplaceAll(strings.ReplaceAll(text, recordEnd, ""), fieldEnd, "")
		*a = append(append(*a, text...), fieldEnd...)
	}
}

func (a *helpsAnswer) addNumbers(numbers ...int64) {
	for _, n := range numbers {
		*a = append(strconv.AppendInt(*a, n, 10), fieldEnd...)
	}
}

// flag encodes true as "1" and false as an empty field.
func flag(on bool) string {
	if on {
		return "1"
	}
	return ""
}
