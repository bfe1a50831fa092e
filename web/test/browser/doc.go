// Package browser holds the end-to-end tests. They run the whole server on a free port and use it through a real
// browser. No other package imports it.
//
// Each test starts a server and opens tabs as one or more visitors. It never sleeps: it polls the page or the JSON
// API until a condition holds or a deadline passes. A test also fails if a tab logs an error, throws an exception,
// violates the content security policy, sends a request to another host, or has a request refused.
package browser
