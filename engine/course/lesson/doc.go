// Package lesson parses and checks lesson files. A lesson is ordinary Markdown with script blocks that drive a
// simulated cluster. The engine evaluates the learner's answers and actions, so a lesson has no answer key.
//
// A lesson begins with front matter, followed by the parts below in this order. Each part is a code fence that
// begins with ```partita and the part's name. Text goes between the parts.
//
//	---
//	question: How many consumers can share the work?       the title in the list; must not reveal the answer
//	claim: A slow group gets faster with every consumer.   optional: a common but wrong belief
//	learned: Partitions bound how many members can work.   one sentence, shown at the end
//	minutes: 4
//	view: brokers                                          optional: topic or brokers
//	drawer: settings                                       optional: the drawer to open on the learner's turn
//	fixed: process                                         optional: consumer settings that must not change
//	---
//	(text)     the situation
//	start      lines that run immediately; then the clock stops
//	(text)     ends with the question
//	ask        lines that run after the learner has chosen an answer. Then optional see lines, which name
//	           things that must be visible even on a phone: see repeated orders-0
//	           Then the answers ("? It waits."), each followed by expect lines that are true if it is right
//	(text)     describes the result, and ends with the learner's task
//	goal       goal lines, each with its sentence
//	> [!TIP]   hints, shown one at a time
//	trial      optional: lines that run before the goals are checked ("now the broker dies"). The clock
//	           is stopped while the learner makes changes. The button "Try it" runs the lines, and
//	           the next try starts again from the stopped state
//	solution   lines that reach the goals
//	(text)     further explanation, shown afterwards
//	recall     optional: a question about an earlier lesson, written like ask, that runs in its own world
//
// The task can instead be a choice between two or three ways. These parts then follow the text after ask:
//
//	task       lines that prepare the choice; may be empty. If the first line is clear, the cluster begins anew
//	(text)     the situation, ending with the learner's task
//	goal       goal lines. Exactly one way must reach them
//	trial      optional: lines that run after the lines of each way
//	way        a label ("? Commit first (at most once)"), the way's lines, and expect lines that prove its result
//	(text)     the result: first in a few words, then in further paragraphs
//	way, text  the other ways
//	---        a line of three dashes, followed by further explanation, shown afterwards
//
// The lines of ask, trial, way and solution play as a story (see script.Step): a line such as "# caption: Heron has
// crashed." ends a step, and describes its result. In a lesson with ways, the last caption of start and of task stands
// above the prepared scene, and a plain comment is an error. With "drawer: terminals", the page shows terminals, and
// waits at each caption of ask until the learner runs the terminal lines that follow.
//
// In the front matter, lines that begin with # are comments. Text may contain tables, and pictures from the
// lesson's folder: ![description](picture.png).
//
// A night (an on-call exercise) has a similar file format: see Night.
//
// Parse reads a lesson. Check verifies that the lesson can be solved, and that neither waiting nor a cheat solves it.
// Load reads a folder of lessons. Package grader decides whether a learner has won.
//
// The writing desk runs Parse and Check in the browser. That build (wasm/desk) has the tag nofiles, which omits the files that
// read folders, because io/fs would add the package time to the engine.
package lesson
