//go:build !amd64

package store

func lanes(record []byte, d *digest) { plainLanes(record, d) }
