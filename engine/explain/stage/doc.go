// Package stage lays out the picture of a frame as a list of shapes. Layout is a pure function of a frame, the groups'
// histories and a size. It decides positions, sentences and buttons. The page decides colours and fonts, and paints
// the list as SVG.
//
// A shape keeps its id from frame to frame, so the page can glide it. A row of records scrolls by moving one layer.
//
// Read view.go (what a viewer asks for), layout.go and record.go (the meaning of a box) first. There are two views:
//
//   - Topic: producers, partitions and consumers, from left to right. See topic*.go. The replay of a rebalance and
//     the comparison of protocols belong to it. See group*.go and comparison*.go; group_talk.go has the steps of a
//     talk. A tab that is a consumer shows its own rows. See seat.go.
//   - Brokers: where the copies are. See brokers*.go.
//
// Both use scene.go (what a group has done), record.go, card.go (windows), flights.go and legend.go.
package stage
