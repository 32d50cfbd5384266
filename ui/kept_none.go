//go:build builtpages

package ui

import (
	"embed"
	"io/fs"
)

// dist holds text files as compressed twins only. Naming one of them fails the build if the pages were not built.
//
//go:embed all:dist dist/app.html.gz
var dist embed.FS

func embedded() (fs.FS, error) { return fs.Sub(dist, "dist") }
