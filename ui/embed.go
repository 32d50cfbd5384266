// Package ui holds the built front end.
package ui

import "io/fs"

// FS is the built front end: pages.zip, or with the build tag builtpages what `make ui` has put into dist.
func FS() fs.FS {
	files, err := embedded()
	if err != nil {
		panic(err) // it is embedded, and a test reads it
	}
	return inflated{files}
}

func has(files fs.FS, name string) bool {
	_, err := fs.Stat(files, name)
	return err == nil
}
