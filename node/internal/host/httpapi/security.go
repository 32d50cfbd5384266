package httpapi

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// What the document says of who may take a route, and of how it refuses.

var securitySchemes = map[string]any{
	"session":  map[string]any{"type": "apiKey", "in": "cookie", "name": cookieSession, "description": "Given by signIn."},
	"display":  map[string]any{"type": "apiKey", "in": "cookie", "name": cookieDisplay, "description": "Of a wall."},
	"key":      map[string]any{"type": "http", "scheme": "bearer", "description": "The key of another system."},
	"basicKey": map[string]any{"type": "http", "scheme": "basic", "description": "The same key as the password, with any name."},
}

func security(r *route.Route) []map[string][]string {
	switch r.Permission {
	case route.Public:
		return []map[string][]string{}
	case route.Wall.Permission:
		return []map[string][]string{{"session": {}}, {"display": {}}}
	case route.Key:
		return []map[string][]string{{"key": {}}, {"basicKey": {}}}
	}
	return []map[string][]string{{"session": {}}}
}

func whoMay(r *route.Route) string {
	switch {
	case r.Permission == route.Public:
		return "For anybody."
	case r.Permission == route.Key:
		return "For a system whose key allows it."
	case r.Permission == route.Session:
		return "For whoever is signed in."
	}
	return "For " + strings.Join(r.Who, ", ") + "."
}

var refusalsMean = map[int]string{
	http.StatusBadRequest:            "The request cannot be read",
	http.StatusUnauthorized:          "No session or key, or one that has ended",
	http.StatusForbidden:             "Not for this role or key",
	http.StatusNotFound:              "Not there, or not to be seen by the caller",
	http.StatusConflict:              "Not possible as things stand",
	http.StatusRequestEntityTooLarge: "The body is too large",
	http.StatusUnprocessableEntity:   "Values are wrong; errors names them",
	http.StatusTooManyRequests:       "Too fast; see Retry-After",
	http.StatusServiceUnavailable:    "The box is catching up or stopping; see Retry-After",
}

// refusals are the statuses that follow from the form of a route.
func refusals(r *route.Route, named bool) []int {
	out := []int{http.StatusServiceUnavailable}
	add := func(when bool, statuses ...int) {
		if when {
			out = append(out, statuses...)
		}
	}
	add(r.Permission != route.Public, http.StatusUnauthorized, http.StatusForbidden)
	add(named, http.StatusNotFound)
	add(r.Writes() || len(r.Query) > 0, http.StatusUnprocessableEntity)
	add(r.Writes() || r.Permission == route.Key, http.StatusTooManyRequests)
	add(r.Writes(), http.StatusBadRequest, http.StatusConflict, http.StatusRequestEntityTooLarge)
	return out
}

func problemAnswer(description string) map[string]any {
	schema := map[string]any{"$ref": "#/components/schemas/Problem"}
	return map[string]any{"description": description, "content": map[string]any{"application/problem+json": map[string]any{"schema": schema}}}
}

func problemAnswers() map[string]any {
	out := map[string]any{}
	for status, means := range refusalsMean {
		out[fmt.Sprint(status)] = problemAnswer(means)
	}
	return out
}

// tags group routes by how their path begins.
func tags(routes []route.Route) (out []map[string]string) {
	var names []string
	for _, r := range routes {
		names = append(names, strings.Split(r.Path, "/")[1])
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		out = append(out, map[string]string{"name": name})
	}
	return out
}
