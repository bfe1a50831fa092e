// Package abuse has tests that attack a real server process on all its ports at once, and check from outside that
// honest visitors are still served. The tests take seconds; "make soak" runs them for any length of time.
//
// The test files are Linux-only for two reasons. Each attacker uses its own address (127.0.0.2 and up), which only
// Linux provides without configuration. And the server reports its memory and file descriptors only on Linux.
package abuse
