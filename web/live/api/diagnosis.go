package api

import (
	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
)

// Diagnosis is the JSON view of a diagnosis.Report. It has the same texts as the room's page.
type Diagnosis struct {
	Verdict string  `json:"verdict"` // "well" or "wrong"
	Causes  []Cause `json:"causes"`  // the most severe first
}

// Cause is one thing that is wrong. It is listed until it ends.
type Cause struct {
	Kind    string   `json:"kind"`  // the name of a diagnosis.Kind, such as "down"
	Since   int64    `json:"since"` // when the cause began, in Unix milliseconds
	Text    string   `json:"text"`
	Effects []Effect `json:"effects"`           // the consequences, the most severe first
	Outlook string   `json:"outlook,omitempty"` // what happens without intervention

	Brokers    []int32  `json:"brokers,omitempty"`    // the brokers at fault
	Partitions []string `json:"partitions,omitempty"` // the partitions at fault, such as "orders-0"
	Groups     []string `json:"groups,omitempty"`     // the affected groups
	Producers  []string `json:"producers,omitempty"`  // the affected simulated producers
}

// Effect is one consequence of a cause.
type Effect struct {
	Kind string `json:"kind"`
	Text string `json:"text"`
}

func viewDiagnosis(r diagnosis.Report) Diagnosis {
	view := Diagnosis{Verdict: r.Verdict.String(), Causes: []Cause{}}
	for i := range r.Causes {
		view.Causes = append(view.Causes, viewCause(&r.Causes[i]))
	}
	return view
}

func viewCause(c *diagnosis.Cause) Cause {
	view := Cause{Kind: c.Kind.String(), Since: int64(c.Since), Text: texts.Plain(c.Text), Effects: []Effect{},
		Outlook: texts.Plain(c.Outlook), Brokers: c.Brokers, Producers: c.Producers}
	for _, e := range c.Effects {
		view.Effects = append(view.Effects, Effect{e.Kind.String(), texts.Plain(e.Text)})
	}
	for _, at := range c.Partitions {
		view.Partitions = append(view.Partitions, at.String())
	}
	for _, name := range c.Groups {
		view.Groups = append(view.Groups, texts.Name(name))
	}
	return view
}
