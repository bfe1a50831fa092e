// Package explain is the folder of packages that describe a world to a person: what it looks like, what is wrong,
// why it happened, and what helps.
package explain
