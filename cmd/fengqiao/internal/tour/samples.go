package tour

import (
	_ "embed"
	"encoding/json"

	"github.com/fengqiao/fengqiao/node/domain"
)

// Samples holds the invented texts with their translations, as JSON. The start page reads it too.
//
//go:embed samples.json
var Samples []byte

type sampleCall struct {
	Title, Words        domain.Text
	Type, Line, Village string
}

type sampleQuery struct {
	Title domain.Text
	Scan  bool // It stands only in a scan.
}

type sampleTexts struct {
	Calls   []sampleCall
	Queries []sampleQuery
	Line    struct{ Shared, Apart sampleCall }
	Link    struct {
		Played, Left  sampleCall
		Cadre, Result domain.Text
	}
	Names map[string]string
}

var samples = func() (s sampleTexts) {
	if err := json.Unmarshal(Samples, &s); err != nil {
		panic(err) // The file is embedded, so every test of this package would fail.
	}
	return s
}()

// glossed keeps the Chinese beside its translation, so that an English reader recognises it on the screens.
func glossed(t domain.Text) domain.Text {
	if t.EN != "" {
		t.EN = t.ZH + " (" + t.EN + ")"
	}
	return t
}

// named glosses the name of a unit or place, if it is known.
func named(name string) domain.Text { return glossed(domain.Text{ZH: name, EN: samples.Names[name]}) }
