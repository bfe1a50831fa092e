package svg

import (
	"encoding/hex"
	"math"
	"strconv"
	"testing"

	"partita/engine/sim/rebalance"
)

// visions has the matrices of normal sight, protanopia, deuteranopia and tritanopia, for linear RGB (Machado et al., 2009).
var visions = [][3][3]float64{
	{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}},
	{{.152, 1.053, -.205}, {.115, .786, .099}, {-.004, -.048, 1.052}},
	{{.367, .861, -.228}, {.280, .673, .047}, {-.012, .043, .969}},
	{{1.256, -.077, -.179}, {-.078, .931, .148}, {.005, .691, .304}},
}

func times(m [3][3]float64, v [3]float64, then func(float64) float64) (out [3]float64) {
	for i, row := range m {
		out[i] = then(row[0]*v[0] + row[1]*v[1] + row[2]*v[2])
	}
	return out
}

// lab returns the colour of a consumer in CIELAB, as one vision sees it.
func lab(color int, vision [3][3]float64) (l, a, b float64) {
	bytes, _ := hex.DecodeString(valueOf(lightTheme, "--k"+strconv.Itoa(color))[1:])
	var linear [3]float64
	for i, c := range bytes {
		linear[i] = math.Pow((float64(c)/255+.055)/1.055, 2.4)
	}
	seen := times(vision, linear, func(x float64) float64 { return min(1, max(0, x)) })
	f := times([3][3]float64{{.4339, .3762, .1899}, {.2126, .7152, .0722}, {.0177, .1095, .8728}}, seen, math.Cbrt)
	return 116*f[1] - 16, 500 * (f[0] - f[1]), 200 * (f[1] - f[2])
}

// TestColoursDiffer checks that no two consumers look alike, also for colour-blind people.
func TestColoursDiffer(t *testing.T) {
	const least = 10
	for i, vision := range visions {
		for one := 1; one <= rebalance.Colors; one++ {
			for other := 1; other < one; other++ {
				l1, a1, b1 := lab(one, vision)
				l2, a2, b2 := lab(other, vision)
				if distance := math.Hypot(l1-l2, math.Hypot(a1-a2, b1-b2)); distance < least {
					t.Errorf("vision %d: the colours %d and %d have the distance %.1f, want at least %d", i, one, other, distance, least)
				}
			}
		}
	}
}
