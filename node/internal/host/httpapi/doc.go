// Package httpapi is the HTTP interface of a box: one registry of routes
// yields the handlers, the OpenAPI document and the validators of request
// bodies. It holds no rules; who may do what is decided by the service.
package httpapi
