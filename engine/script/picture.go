package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/sim/picture"
)

var pictureVerbs = []verb{{words: "picture", settings: "show hide key group boxes", run: setPicture}}

// setPicture runs "picture". Without settings, it lets the picture decide everything again.
func setPicture(r *Runner, a *args) {
	choice := r.World.Picture
	if len(a.Settings) == 0 {
		choice = picture.Choice{}
	}
	for _, s := range a.Settings {
		r.checkLength(s)
		switch s.Name {
		case "show":
			parts := r.pictureParts(s.Value)
			choice.Shown, choice.Hidden = choice.Shown|parts, choice.Hidden&^parts
		case "hide":
			parts := r.pictureParts(s.Value)
			choice.Shown, choice.Hidden = choice.Shown&^parts, choice.Hidden|parts
		case "key":
			choice.Key = s.Value
		case "group":
			choice.Group = s.Value
		case "boxes":
			if s.Value != "large" && s.Value != "auto" {
				r.Fail(texts.Say("boxes must be large or auto, not {0}.", texts.Excerpt(s.Value)))
			}
			choice.Large = s.Value == "large"
		}
	}
	if r.err == nil {
		r.World.Picture = choice
	}
}

// pictureParts returns the parts in a list of names.
func (r *Runner) pictureParts(names string) (parts picture.Parts) {
	for name := range strings.SplitSeq(names, ",") {
		part := picture.Named(name)
		if part == 0 {
			r.Fail(texts.Say("The picture has no part called {0}. Choose from: {1}", texts.Excerpt(name), strings.Join(picture.Names[:], ", ")))
		}
		parts |= part
	}
	return parts
}
