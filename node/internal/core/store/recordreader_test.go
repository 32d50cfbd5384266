package store

import (
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// fillAtRandom sets every field below v, also one that is added later, which the reader must then learn.
func fillAtRandom(t *rapid.T, v reflect.Value) {
	if !v.CanSet() || rapid.IntRange(0, 4).Draw(t, "empty") == 0 && v.Kind() != reflect.Struct && v.Type() != reflect.TypeFor[[]byte]() {
		return
	}
	text := rapid.StringN(0, 30, -1)
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			fillAtRandom(t, v.Field(i))
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fillAtRandom(t, v.Elem())
	case reflect.Array:
		v.Index(0).SetUint(1)
		v.Index(v.Len() - 1).SetUint(uint64(rapid.Byte().Draw(t, "byte")))
	case reflect.Slice:
		n := rapid.IntRange(0, 2).Draw(t, "length")
		v.Set(reflect.MakeSlice(v.Type(), n, n))
		for i := range n {
			fillAtRandom(t, v.Index(i))
		}
	case reflect.Map:
		value := rapid.OneOf(text.AsAny(), rapid.Int64().AsAny(), rapid.Bool().AsAny(), rapid.SliceOfN(text, 0, 3).AsAny())
		values := rapid.MapOfN(text, value, 0, 3).Draw(t, "values")
		values["cleared"] = nil
		v.Set(reflect.ValueOf(values))
	case reflect.String:
		v.SetString(text.Draw(t, "text"))
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int64:
		v.SetInt(rapid.Int64().Draw(t, "number"))
	default:
		v.SetUint(rapid.Uint64().Draw(t, "number"))
	}
}

func randomRecord(t *rapid.T) []byte {
	var r domain.Record
	fillAtRandom(t, reflect.ValueOf(&r).Elem())
	r.Late = nil // The reader leaves such records to the library.
	raw, err := envelope.Marshal(&r)
	if err != nil {
		t.Fatal(err)
	}
	return raw
}

func TestTheReaderDecodesWhatTheLibraryDecodes(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		raw := randomRecord(t)
		want, err := unmarshalRecord(nil, raw)
		if got := readRecord(string(raw)); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("got %+v\nwant %+v, %v", got, want, err)
		}
	})
}

func TestTheReaderAcceptsNothingThatTheLibraryReadsOtherwise(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		whole := randomRecord(t)
		for range 100 {
			raw := append([]byte(nil), whole...)
			at := int(rapid.Uint64().Draw(t, "place") * 2654435761 % uint64(len(raw)))
			if raw[at] = rapid.Byte().Draw(t, "byte"); rapid.IntRange(0, 9).Draw(t, "cut") == 9 {
				raw = raw[:at]
			}
			if got := readRecord(string(raw)); got != nil {
				if want, err := unmarshalRecord(nil, raw); err != nil || !reflect.DeepEqual(got, want) {
					t.Fatalf("got %+v\nwant %+v, %v", got, want, err)
				}
			}
		}
	})
}

func TestARecordWithLateWorkIsDecoded(t *testing.T) {
	t.Parallel()
	want := &domain.Record{State: "open", Late: []domain.LateStep{{Step: "note", Open: map[string]any{"to": []string{"a"}}}}}
	raw, err := envelope.Marshal(want)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := decodeRecord(nil, raw); err != nil || !reflect.DeepEqual(got, want) {
		t.Fatalf("got %+v, %v", got, err)
	}
}
