//go:build swarm

package frame_test

func init() { *stormSeeds = 200 }
