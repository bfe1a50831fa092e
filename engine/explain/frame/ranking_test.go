package frame_test

import (
	"strings"
	"testing"
)

// inView returns the names of the topics in view and of the groups, in the order of the stage.
func (s *stage) inView() string {
	var names []string
	for _, t := range s.f.Topics {
		if t.InView {
			names = append(names, t.Name)
		}
	}
	for i := range s.f.Groups {
		names = append(names, "group:"+s.f.Groups[i].Name)
	}
	return strings.Join(names, " ")
}

// TestTrafficComesFirst checks the order of topics and groups in a live room, while the traffic moves.
func TestTrafficComesFirst(t *testing.T) {
	s := newStage(t, "topic create unused\ntopic create old\ntopic create read\ntopic create busy\n"+
		"consumer add a group=waits topics=read\nconsumer add b group=works topics=busy\nsend old x\nadvance 6m")
	if got, want := s.inView(), "unused old read busy group:waits group:works"; got != want {
		t.Errorf("a playground shows %q, want the order of its script: %q", got, want)
	}
	s.f.Live = true
	for _, step := range [][2]string{
		{"send busy x\nadvance 1s", "busy read old unused group:works group:waits"},
		{"advance 4m", "busy read old unused group:works group:waits"},
		{"send read x\nadvance 2m", "read busy old unused group:waits group:works"},
		{"consumer leave a\nadvance 1s", "read busy old unused group:works group:waits"},
	} {
		if s.run(step[0]); s.inView() != step[1] {
			t.Errorf("after %q a live room shows %q, want %q", step[0], s.inView(), step[1])
		}
	}
}

// TestBusiestTopicsFit checks that a crowded stage drops the quiet topics, and counts their partitions.
func TestBusiestTopicsFit(t *testing.T) {
	s := newStage(t, "topic create unused partitions=60\ntopic create seeded partitions=60\ntopic create busy partitions=62\n"+
		"topic create small partitions=2\nproducer add p topic=busy rate=50/s\nsend seeded x\nadvance 5s")
	if s.inView() != "busy small" || len(s.f.Logs) != 64 || s.f.Partitions != 184 {
		t.Errorf("got %q with %d of %d partitions, want busy and small with 64 of 184", s.inView(), len(s.f.Logs), s.f.Partitions)
	}
}
