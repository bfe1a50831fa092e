package script

// NewTestConsole is console.New. Package console imports this package, so only the external tests can import it.
// They set this variable.
var NewTestConsole func() Console
