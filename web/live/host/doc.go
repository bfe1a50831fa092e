// Package host runs live rooms. It owns each room's lock, advances the room by the wall clock, and decides when
// frames are published. Transports open sessions on a room, and the host never blocks on a transport.
//
// Every room has one mutex and one goroutine. A transport that receives a packet takes the lock and passes the
// packet to the room. The room's goroutine takes the lock when a deadline or a frame is due. Output for a session
// goes to its Peer, which only queues it, so no I/O happens under the lock.
//
// Guests wait for the lock in a fair queue (package limit), so that a flood of requests delays only its sender.
//
// A room whose lock stays held is set aside, so that it harms no other room; see watchdog.go.
//
// Lock order: take a room's lock before the lock of Rooms, never the reverse.
package host
