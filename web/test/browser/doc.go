// Package browser holds the end-to-end tests. They run the whole server on a free port and use it through a real
// browser. No other package imports it.
//
// Each test starts a server and opens tabs as one or more visitors. A test also fails if a tab logs an error, throws
// an exception, violates the content security policy, sends a request to another host, or has a request refused.
//
// # The signal
//
// The element <html> has the attribute data-busy until the page has painted the result of an action; see
// web/ui/source/busy.ts. Each action of a tab (open, goTo, click, fill, typeKeys, resize, line, play) returns only when
// that attribute is gone. So a test asserts the result of an action at once, with check or checkText.
//
// Other things come later: the work of a running room, of another tab or of the grader. A test waits for them with
// until, untilText or untilRoom.
//
// # Rules
//
//   - A test sees what a user sees: the document, pixels, files and the public APIs. It reads no field of the page's
//     objects. Only the benchmarks of the frame rate do.
//   - A wait that ends without its condition fails the test. Build a new kind of wait on poll.
//   - Nothing depends on the speed of the machine. A test does not sleep and asserts no duration. It uses a paused run
//     where it can, and a short session timeout only if it waits for that timeout.
//   - Package stage checks the layout of the picture, on the list of shapes. A test here measures only a paused room,
//     or a live room in which nothing happens.
//   - A test follows a user. Kafka's behaviour belongs in the engine's tests, and the logic of a module in web/ui.
//
// # What runs when
//
// Each change runs "make test-e2e", which must take at most four minutes on two cores. It leaves out the tests named
// TestExtra..., which follow the rarer paths. It also sets -short, for fewer sizes, languages and lessons.
// "make test-all" runs the rest. Tests that need the tools of authors, other browsers or a release have build tags.
package browser
