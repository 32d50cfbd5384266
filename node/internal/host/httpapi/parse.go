package httpapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"net/http"
	"reflect"
	"slices"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

var errLargeNumber = problem{status: http.StatusBadRequest, code: "bad_json",
	zh: fmt.Sprintf("数字或时间太大，最大为 %d", int64(route.LargestNumber)),
	en: fmt.Sprintf("A number or a time is too large. The limit is %d.", int64(route.LargestNumber))}

const maxNesting = 16

// parse reads one JSON value. Objects that name a key twice are refused,
// since readers would disagree on which one counts, and what is nested or
// counted beyond reason, or is no UTF-8, of which the decoder would make other
// words.
func parse(data []byte) (v any, err error) { return parseWith(data, plainNumber) }

// parseLoosely reads what another system sent, and returns it as the route's type has it.
// Long numbers are taken, since other systems use them as ids.
func parseLoosely(data []byte, into reflect.Type) (value any, fitted []byte, err error) {
	value, err = parseWith(bytes.TrimPrefix(data, []byte("\ufeff")), func(n json.Number) error {
		if _, err := n.Float64(); err != nil || len(n) > 64 {
			return errors.New("number out of range")
		}
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	value = route.Loosen(value, into)
	fitted, err = json.Marshal(value)
	return value, fitted, err
}

func parseWith(data []byte, checkNumber func(json.Number) error) (v any, err error) {
	if !utf8.Valid(data) {
		return nil, errors.New("not UTF-8")
	}
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.UseNumber()
	if err := dec.Decode(&v); err != nil {
		return nil, err
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return nil, errors.New("more follows")
	}
	kept, err := members(v, 0, checkNumber)
	if err == nil && kept != colons(data) {
		err = errors.New("a key stands twice")
	}
	return v, err
}

// members counts the keys of all objects in a value.
func members(v any, depth int, checkNumber func(json.Number) error) (n int, err error) {
	var under []any
	switch v := v.(type) {
	case json.Number:
		return 0, checkNumber(v)
	case []any:
		under = v
	case map[string]any:
		n, under = len(v), slices.AppendSeq(make([]any, 0, len(v)), maps.Values(v))
	default:
		return 0, nil
	}
	if depth > maxNesting {
		return 0, errors.New("nested too deeply")
	}
	for _, item := range under {
		more, err := members(item, depth+1, checkNumber)
		if err != nil {
			return 0, err
		}
		n += more
	}
	return n, nil
}

// colons counts the keys that a JSON text writes, each followed by a colon
// outside of strings.
func colons(data []byte) (n int) {
	quoted := false
	for i := 0; i < len(data); i++ {
		switch c := data[i]; {
		case c == '"':
			quoted = !quoted
		case c == '\\':
			i++ // only strings have it
		case c == ':' && !quoted:
			n++
		}
	}
	return n
}

// plainNumber refuses numbers that no field has and whose value alone would
// cost memory.
func plainNumber(n json.Number) error {
	f, err := n.Float64()
	if err != nil || len(n) > 24 || math.Abs(f) > route.LargestNumber {
		return errLargeNumber
	}
	return nil
}
