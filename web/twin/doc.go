// Package twin copies a real Kafka cluster into a simulation. The copy is called a twin. It is always a script, and
// it is made with read-only requests.
//
// Import writes a twin of a whole cluster, for the playground.
//
// Read and Plan.Build make a twin of one cause of trouble, and try remedies on it. This takes five steps:
//
//  1. Select the partitions, groups and brokers that the cause needs (cut.go).
//  2. Read their settings, rates and sizes (measure.go).
//  3. Cause the same trouble in a simulation (stage.go, stage_group.go).
//  4. Compare the diagnosis of the twin with that of the cluster (compare.go). If the diagnoses differ, no
//     remedy is tried.
//  5. Pass the twin to package trial, and describe each remedy with Kafka's own tools (action.go).
//
// A cluster does not reveal everything. Each assumption of a twin is listed with the results. If the time of a
// remedy depends on an assumption, the result names the condition instead of a time.
package twin
