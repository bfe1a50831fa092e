// Package live is the folder of the rooms that run on a server, and of the ways to reach them over HTTP.
package live
