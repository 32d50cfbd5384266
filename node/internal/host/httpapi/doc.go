// Package httpapi is the HTTP interface of a box. Every operation is declared as a route.Route, here or in a feature.
// The declarations yield the handlers, the OpenAPI document and the validators of request bodies.
// This package checks the roles that a route names; which records a caller may see or change is decided by the core.
package httpapi
