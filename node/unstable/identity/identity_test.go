package identity

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// TestEveryFlippedBitIsFound: a box never signs or seals under keys that
// are not its own. Bits that no reader looks at change nothing.
func TestEveryFlippedBitIsFound(t *testing.T) {
	dir := t.TempDir()
	id, err := Create(dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(id.Settle("330681109", "age1test"), id.Rebirth(envelope.Head{Incarnation: 1, Seq: 7})); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, fileName)
	good, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	same := 0
	for at := range len(good) * 8 {
		bad := bytes.Clone(good)
		bad[at/8] ^= 1 << (at % 8)
		got, err := parse(dir, bad)
		if err != nil {
			continue
		}
		if same++; !reflect.DeepEqual(got.f, id.f) {
			t.Fatalf("bit %d changed the box unseen", at)
		}
	}
	t.Logf("%d of %d bits change nothing", same, len(good)*8)
}

// TestFirstFormatIsRead: a box of the first format gets its sum with the
// next change.
func TestFirstFormatIsRead(t *testing.T) {
	dir := t.TempDir()
	id, err := Create(dir)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, fileName)
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	first := bytes.Replace(b, []byte(`"format": 2`), []byte(`"format": 1`), 1)
	if err := os.WriteFile(path, first, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := Load(dir); !errors.Is(err, ErrDamaged) {
		t.Fatalf("a sum that does not fit: %v", err)
	}
	cut := bytes.LastIndex(first, []byte(",\n"))
	first = append(first[:cut:cut], "\n}"...)
	if err := os.WriteFile(path, first, 0o600); err != nil {
		t.Fatal(err)
	}
	old, err := Load(dir)
	if err != nil || old.Origin() != id.Origin() {
		t.Fatalf("the first format: %v", err)
	}
	if err := old.Rebirth(envelope.Head{}); err != nil {
		t.Fatal(err)
	}
	if again, err := Load(dir); err != nil || again.f.Format != format || again.f.Sum == nil {
		t.Fatalf("after a change: %v", err)
	}
}

// TestRenewedKeysComeBack: an older copy of the same box has the keys again
// that its organisation got since, and another box has not.
func TestRenewedKeysComeBack(t *testing.T) {
	dir := t.TempDir()
	id := settled(t, dir, "330681109")
	old, _ := id.Keys("330681109")
	older := t.TempDir()
	lent, _, err := id.Escrow("330681109")
	if err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(older, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	if err := id.Renew(2, nil); err != nil {
		t.Fatal(err)
	}
	renewed, _ := id.Keys("330681109")
	if renewed.Version != 2 || renewed.Data == old.Data || renewed.Private.Equal(old.Private) || renewed.Match != old.Match {
		t.Errorf("%+v", renewed)
	}
	restored, err := Load(older)
	if err != nil {
		t.Fatal(err)
	}
	if again, ok := restored.KeysVersion("330681109", 2); !ok || again.Data != renewed.Data || !again.Private.Equal(renewed.Private) {
		t.Error("the restored box cannot open what was sealed since")
	}
	host := settled(t, t.TempDir(), "330681")
	if err := host.Host("330681109", lent); err != nil {
		t.Fatal(err)
	}
	if got, ok := host.KeysVersion("330681109", 2); ok && got.Data == renewed.Data {
		t.Error("who was lent the keys has the new ones")
	}
}

func settled(t *testing.T, dir, organisation string) *Identity {
	t.Helper()
	id, err := Create(dir)
	if err == nil {
		err = id.Settle(organisation, "age1test")
	}
	if err != nil {
		t.Fatal(err)
	}
	return id
}

func TestJoiningRightAfterARestoreContinuesTheLastOperation(t *testing.T) {
	id := settled(t, t.TempDir(), "330681109")
	last := envelope.Continuation{Incarnation: id.Incarnation(), Seq: 7, Head: envelope.Sum([]byte("last"))}
	if err := id.Rebirth(envelope.Head{Incarnation: last.Incarnation, Seq: last.Seq, Hash: last.Head}); err != nil {
		t.Fatal(err)
	}
	if err := id.Federate([16]byte{1}, 1, envelope.Head{Incarnation: id.Incarnation()}); err != nil {
		t.Fatal(err)
	}
	if *id.Continues() != last || *id.Alone() != last {
		t.Errorf("the box continues %+v, and worked alone until %+v", id.Continues(), id.Alone())
	}
}
