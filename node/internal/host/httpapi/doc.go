// Package httpapi is the HTTP interface of a box. Every operation is declared as a route.Route, here or in a feature.
// The declarations yield the handlers, the OpenAPI document and the validators of request bodies. This package checks
// the roles that a route names; which records a caller may see or change is decided by the core.
//
// A save that names an outdated version, in its body or in If-Match, gets 409 changed_meanwhile. The previous release's
// web assets are kept, so open pages survive an upgrade. HSTS has max-age=0, because people must be able to click
// through a warning before the box's root certificate is installed.
package httpapi
