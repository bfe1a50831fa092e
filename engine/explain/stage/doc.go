// Package stage lays out the Group view of a frame as a list of shapes: who reads which partition, who processed which
// record, and what happened in a rebalance. Layout is a pure function of a frame, a group's history and a size. It
// decides positions, sentences and buttons. The page decides colours and fonts, and paints the list as SVG.
//
// A shape keeps its id from frame to frame, so the page can glide it. A row of records scrolls by moving one layer.
//
// The files, in reading order: view.go (what a viewer asks for), layout.go (the parts of the picture), scene.go (what
// is shown, now or at a step of a replay), rows.go, windows.go, ribbon.go, requests.go (the parts), actions.go.
// The comparison of the protocols is in comparison.go (its data) and comparison_layout.go.
package stage
