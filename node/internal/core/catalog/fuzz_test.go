package catalog

import (
	"errors"
	"os"
	"testing"
)

// FuzzParse: a kind is taken, or refused with a place and both languages.
func FuzzParse(f *testing.F) {
	data, err := os.ReadFile("testdata/bench.yaml")
	if err != nil {
		f.Fatal(err)
	}
	f.Add(data)
	f.Add([]byte("id: a\nfields: [{key: x, type: code}]\n"))
	f.Fuzz(func(t *testing.T, data []byte) {
		def, err := Parse("kind.yaml", data)
		var wrong Errors
		switch {
		case err == nil && def == nil:
			t.Fatal("neither a kind nor a reason")
		case err != nil && (!errors.As(err, &wrong) || len(wrong) == 0 || wrong[0].Reason.ZH == "" || wrong[0].Reason.EN == ""):
			t.Fatalf("refused without a sentence: %v", err)
		}
	})
}
