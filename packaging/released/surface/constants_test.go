//go:build linux

package main

// The generated files assign untyped constants to these types, which a typed constant does not fit.
type (
	aText   string
	aNumber int64
	aSize   uint64
	aFloat  float64
	aFlag   bool
)

// A release need not have a constant of every kind.
var _ = []any{aText(""), aNumber(0), aSize(0), aFloat(0), aFlag(false)}
