package window

import (
	"crypto/ed25519"
	"errors"
	"net"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

func TestOnlyItsCountyIntroducesATownship(t *testing.T) {
	dir := t.TempDir()
	d := open(t, dir)
	countyKeys, err := wire.KeysOf(seal.Key{2})
	keys, other := wire.KeysOf(seal.Key{3})
	invitation, uninvited := Invite(dir, town[:6], d.client.Address, d.url)
	county, undialled := wire.NewClient(d.client.Address, countyKeys, d.key, (&net.Dialer{}).DialContext)
	if err = errors.Join(err, other, uninvited, undialled); err != nil {
		t.Fatal(err)
	}
	defer county.Close()
	introduce := func(by *wire.Client, code string) error {
		return by.Introduce(t.Context(), wire.Introduction{Tenant: code, Sign: keys.Sign.Public().(ed25519.PublicKey),
			Open: keys.Open.PublicKey().Bytes()})
	}
	if err := introduce(county, "330681102"); !errors.Is(err, wire.ErrUnknown) {
		t.Errorf("by a county that is not in: %v", err)
	}
	if err := county.Pair(t.Context(), invitation.Secret, countyKeys); err != nil {
		t.Fatal(err)
	}
	for what, err := range map[string]error{
		"a township that is in with other keys": introduce(county, town),
		"a township of another county":          introduce(county, "330682102"),
		"a village":                             introduce(county, town+"201"),
		"by a township":                         introduce(d.client, "330681102"),
	} {
		if !errors.Is(err, wire.ErrUnknown) {
			t.Errorf("%s: %v", what, err)
		}
	}
	if err := errors.Join(introduce(county, "330681102"), introduce(county, "330681102")); err != nil {
		t.Errorf("its own township, twice: %v", err)
	}
}
