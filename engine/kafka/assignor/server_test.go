package assignor

import (
	"reflect"
	"testing"

	"partita/engine/kafka/vectortest"
)

func TestVectorsAssignorUniform(t *testing.T) {
	vectortest.Each(t, "assignor_uniform", func(t *testing.T, c assignorCase) {
		members, topics := c.input(t, uniform)
		got, err := OnServer(c.Assignor, members, topics)
		if err != nil {
			t.Fatal(err)
		}
		c.checkProperties(t, partitionNames(got))
	})
}

func TestVectorsAssignorServerRange(t *testing.T) {
	vectortest.Each(t, "assignor_server_range", func(t *testing.T, c struct {
		assignorCase
		ExpectedError string
	}) {
		members, topics := c.input(t, uniform)
		got, err := OnServer("range", members, topics)
		if (err == ErrTopic) != (c.ExpectedError == "unknown-topic") || c.ExpectedError == "" && err != nil {
			t.Fatalf("OnServer: got error %v, want %q", err, c.ExpectedError)
		}
		if c.ExpectedError != "" {
			return
		}
		for _, list := range c.Expected {
			sortNames(list)
		}
		if names := partitionNames(got); !reflect.DeepEqual(names, c.Expected) {
			t.Errorf("got assignment %v\nwant %v", names, c.Expected)
		}
	})
}

func TestServerAssignorUnknown(t *testing.T) {
	if _, err := OnServer("sticky", nil, nil); err != ErrAssignor {
		t.Error(err)
	}
}
