package script

import "strings"

// This file accepts Kafka's names for script settings. Users who know Kafka's tools and documentation write
// --partitions, num.partitions or replication.factor, and get the matching script setting.

// normalizeSettings replaces Kafka's option names in the settings of a line with the script's names.
func (s *equivalent) normalizeSettings(l *Line) {
	for i := range l.Settings {
		set := &l.Settings[i]
		name := s.scriptName(set.Name)
		// A single digit cannot be a broker id, which has three digits. So it is a replication factor.
		if name == "replicas" && len(set.Value) == 1 {
			name = "replication"
		}
		if _, twice := l.setting(name); name != "" && !twice {
			set.Name = name
		}
	}
}

// scriptName returns the script setting that matches an option of a Kafka tool (--partitions) or a broker default
// (num.partitions). It returns "" if no setting matches.
func (s *equivalent) scriptName(name string) string {
	name = strings.TrimPrefix(strings.TrimPrefix(strings.TrimLeft(name, "-"), "num."), "default.")
	name = strings.ReplaceAll(name, ".", "-")
	for _, word := range strings.Fields(s.flags) {
		if setting, flag, _ := strings.Cut(word, "="); name == setting || flag != "" && name == flag[2:] {
			return setting
		}
	}
	return ""
}

// settingForOption converts a command-line option to a script setting, such as "--partitions 3" to "partitions=3".
// The parameter at is the option's index among the line's words. It returns "" if that word is not a known option.
func (s *equivalent) settingForOption(l *Line, at int) string {
	word := l.Words[at]
	if own := s.scriptName(word); own != "" && strings.HasPrefix(word, "--") {
		return own + "=" + l.word(at+1)
	}
	return ""
}
