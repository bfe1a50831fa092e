// Package course is the folder of the lessons, their grader, and the checks for their authors.
package course
