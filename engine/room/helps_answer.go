package room

import (
	"strconv"
	"strings"

	"partita/engine/trial"
)

// Twin describes the simulated copy of a real cluster on which remedies were tried. Its texts are translatable
// phrases.
type Twin struct {
	Has       string             // the facts that the copy took from the cluster
	Unknown   []string           // the facts that the copy cannot know
	Uncounted bool               // the copy had to assume a rate or a lag, so the page shows no counts
	Remedies  map[int]RealRemedy // keyed by trial.Result.ID
}

// RealRemedy says how to apply a tried remedy to a real cluster.
type RealRemedy struct {
	Command string // the text that the user copies; may have several lines
	Warning string // a phrase about a risk of the remedy; may be empty
}

// Separators of the answer to "helps more". They are ASCII's record and unit separators, because scripts contain
// tabs and newlines.
const recordEnd, fieldEnd = "\x1e", "\x1f"

// HelpsAnswer encodes a report for the page, which decodes it in web/ui/helps/trials.ts. The parameter twin is nil
// unless the trials are for a real cluster. The first field of each record gives the record's type:
//
//	h  done, time, ms between samples, cause, its consequences, title of the chart, the chart's group
//	n  a note on how the copy differs from the original
//	t  Twin.Uncounted, Twin.Has, then each item of Twin.Unknown
//	r  id, outcome, label, lines, text, command, warning, partial, single replica, ms until it works, ms until it
//	   has caught up, lost, twice, refused, lag, then each sample of the chart's line
func HelpsAnswer(report *trial.Report, twin *Twin) string {
	var a helpsAnswer
	a.addTexts("h", flag(report.Done))
	a.addNumbers(int64(report.At), trial.SampleMs)
	a.addTexts(report.Cause.Text, report.Cause.Follows, report.Chart, report.Group)
	for _, note := range report.Notes {
		a.beginRecord("n")
		a.addTexts(note)
	}
	var remedies map[int]RealRemedy
	if twin != nil {
		a.beginRecord("t")
		a.addTexts(flag(twin.Uncounted), twin.Has)
		a.addTexts(twin.Unknown...)
		remedies = twin.Remedies
	}
	for i := range report.Results {
		r := &report.Results[i]
		a.beginRecord("r")
		a.addNumbers(int64(r.ID))
		a.addTexts(r.Outcome.String(), r.Label, r.Lines, r.Text, remedies[r.ID].Command, remedies[r.ID].Warning, flag(r.Partial), flag(r.SingleReplica))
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
