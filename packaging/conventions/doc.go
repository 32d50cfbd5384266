// Package conventions checks how the sources are arranged: imports, the boundary of the core, and the width of lines.
// It has only tests, and `make lint` runs them.
package conventions
