// Package site is the folder of the pages: their templates, their translations and the manual.
package site
