// Package cmd is the folder of the programs: partita itself, and the tools that build and check it.
package cmd
