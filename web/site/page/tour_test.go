package page

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/script"
)

// TestTourKeys checks that the customers go where the tour's text says, once the topic has two partitions.
func TestTourKeys(t *testing.T) {
	for key, want := range map[string]int32{"ann": 0, "bob": 0, "dan": 1, "kim": 1} {
		if protocol.PartitionForKey([]byte(key), 2) != want || !strings.Contains(script.Customers, key) {
			t.Errorf("%s is not a customer in partition %d of 2. Change the keys in web/ui/app/tour.ts and in its texts", key, want)
		}
	}
}

// TestTourKeepsItsShape checks that the first view has the same few waiting records after ten minutes. With more
// records, the consumer would leave the picture on a phone.
func TestTourKeepsItsShape(t *testing.T) {
	for _, later := range []string{"", "\nadvance 1s", "\nadvance 10m"} {
		r, err := room.New(room.Config{Features: full.Features(), Code: "playground", Seed: 1, Script: TourScript + later})
		if err != nil {
			t.Fatal(err)
		}
		f := r.Picture(MaxCells, "")
		if lag := f.Groups[0].Lag; lag < 2 || lag > 3 || len(f.Troubles) > 0 {
			t.Errorf("after %q: got lag %d and the troubles %v, want a lag of 2 or 3 and no trouble. Adjust process= in TourScript", later, lag, f.Troubles)
		}
		if len(f.Answers) > 0 {
			t.Errorf("after %q: the tour would take the script's record for the visitor's order. Advance further in TourScript", later)
		}
	}
}

// TestTextsUseTheStagesWords checks that the article and the lessons use the same terms as the stage.
func TestTextsUseTheStagesWords(t *testing.T) {
	terms := map[string]*regexp.Regexp{
		"commit":   regexp.MustCompile(`(?i)\bbookmarks?\b|책갈피`),
		"consumer": regexp.MustCompile(`(?i)(^|[^-])\breaders?\b`),
	}
	for _, pattern := range []string{"text/*.md", "../docs/testing*.md", "text/errors/*.md", "../../../engine/course/lesson/course/*.md"} {
		names, err := filepath.Glob(pattern)
		if err != nil || len(names) == 0 {
			t.Fatalf("the pattern %s matches no file (error: %v): update the list in this test", pattern, err)
		}
		for _, name := range names {
			text, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			for term, synonym := range terms {
				if found := synonym.FindString(string(text)); found != "" {
					t.Errorf("%s has the word %q. Write %q, as the stage does", name, found, term)
				}
			}
		}
	}
}
