//go:build !builtpages

package ui

import (
	"archive/zip"
	"bytes"
	_ "embed"
	"io/fs"
)

//go:embed pages.zip
var pages []byte

func embedded() (fs.FS, error) { return zip.NewReader(bytes.NewReader(pages), int64(len(pages))) }
