package wall

import (
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/facts"
)

// The screens are those of an older backup, which still has a display that was revoked since.
func TestStoredSampleOfFacts(t *testing.T) {
	s := &Screens{Displays: map[string]display{"aa": {ID: "d1", Name: "旧名", Tried: 9}, "bb": {ID: "d2"}}}
	err := s.apply([]facts.Row{
		{Key: "display/aa", Value: []byte(`{"id":"d1","name":"值班室","at":1,"layout":"visitor","room":true,"browser":"cc"}`)},
		{Key: "display/bb", Value: []byte(`{"id":"d2","name":"丢了的","at":2}`)},
		{Key: "layouts", Value: []byte(`{"arranged":{"format":1,"version":3,"layouts":[]}}`)},
		{Key: "revoked/bb", Value: []byte(`true`)},
	})
	want := display{ID: "d1", Name: "值班室", At: 1, Layout: "visitor", Room: true, Browser: "cc", Tried: 9}
	if err != nil || len(s.Displays) != 1 || s.Displays["aa"] != want || s.layouts().Version != 3 {
		t.Errorf("they are read as %+v: %v", s, err)
	}
}
