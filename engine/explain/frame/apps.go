package frame

// Apps holds the facts about a cluster's applications that the stage needs. Only a server recognizes applications:
// see package web/apps. The zero value has no applications.
type Apps struct {
	Count  int32
	Folded map[string]bool   // the internal topics; the stage shows such a topic only if the viewer selects it
	Beside map[string]string // maps a retry topic or a dead letter topic to the topic whose failed records it gets
}

// Places returns a sort key for each of the given topics. The keys keep the given order, except that a topic's retry
// topics follow it directly, and that the folded topics come last.
func (a *Apps) Places(topics []string) map[string]int {
	places := make(map[string]int, len(topics))
	for i, name := range topics {
		if parent := a.Beside[name]; parent != "" {
			name = parent
		}
		if _, placed := places[name]; !placed {
			places[name] = 2 * i
		}
	}
	for _, name := range topics {
		if parent := a.Beside[name]; parent != "" {
			places[name] = places[parent] + 1
		} else if a.Folded[name] {
			places[name] += 2 * len(topics)
		}
	}
	return places
}
