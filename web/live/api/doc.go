// Package api is the JSON API. It returns the state of a live room and runs script lines in the room. Field names
// are Kafka's terms in camelCase. An error response has the form {"error": "..."}.
package api
