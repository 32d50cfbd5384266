package httpapi

import (
	_ "embed"
	"fmt"
	"sync"
)

// servedDocument is the OpenAPI document. `make api` writes it from the routes and
// TestOpenAPI fails if it is out of date, so a box need not build it at every start.
//
//go:embed openapi.json
var servedDocument []byte

// requestSchemas compiles the schemas of request bodies once for all servers of the process.
var requestSchemas = sync.OnceValues(func() (*schemas, error) {
	compiled, err := compile(servedDocument, new(Server).routes())
	if err != nil {
		return nil, fmt.Errorf("httpapi: openapi.json does not match the routes; run `make api`: %w", err)
	}
	return compiled, nil
})
