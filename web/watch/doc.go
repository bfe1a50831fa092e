// Package watch is a room that shows a real cluster: what Kafka tells about itself, drawn as the
// simulated rooms are.
//
// # What it asks
//
// One goroutine, the poller, asks for all who look (poll.go): what is in view about once a second, and
// now and then while nobody looks, so that one can be told what happened in the last hour (hour.go). It
// sends only requests that change nothing; package remote holds back all others at the connection. A hundred
// viewers cost the cluster what one costs.
//
// # What it survives
//
// Package remote refuses answers that cannot be true. A panic ends one piece of work, not the server (guard.go).
//
// # What it cannot know
//
// From outside one sees states, not what happened in between. What differs between two looks is
// told with the time that lay between them (news.go). What nobody can know is drawn as unknown:
// positions and heartbeats of consumers, who produces, why a member is gone. What this user may
// not see is said, never left empty.
package watch
