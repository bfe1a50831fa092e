package room

import "partita/engine/explain/frame"

// Picture returns the newest picture that Draw has queued.
func (s *Seat) Picture() *frame.Seat { return &s.picture }
