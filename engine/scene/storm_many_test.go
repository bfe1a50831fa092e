//go:build swarm

package scene_test

func init() { *stormSeeds = 200 }
