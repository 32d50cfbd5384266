package window

import (
	"bytes"
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

var makeSample = flag.Bool("make", false, "store a sample of today's formats")

const (
	samples  = "testdata/stored"
	reported = "老桥的栏杆断了"
)

// stored is what somebody keeps who reported it.
type stored struct{ Number, Words string }

// TestStoredSample: the directory of a window, and both files of a stick, are read as
// they were stored; what waits there reaches its office.
func TestStoredSample(t *testing.T) {
	if *makeSample {
		storeSample(t)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(samples, "window"))); err != nil {
		t.Fatal(err)
	}
	d := open(t, dir)
	heads, err := d.client.Lying(t.Context(), 0)
	if err != nil || len(heads) != 1 {
		t.Fatal(len(heads), err)
	}
	if _, m, picture := d.read(t, heads[0]); m.Text != reported || len(picture) == 0 {
		t.Errorf("%+v, %d bytes of pictures", m, len(picture))
	}
	var kept stored
	if err := json.Unmarshal(sampleOf(t, "receipt.json"), &kept); err != nil {
		t.Fatal(err)
	}
	if _, page := d.post(t, "/receipt", map[string]string{"number": kept.Number, "words": kept.Words}); !strings.Contains(page, reported) {
		t.Errorf("whoever reported it reads nothing: %s", page)
	}

	bundle, err := wire.ReadBundle(bytes.NewReader(sampleOf(t, "stick"+wire.MessagesEnding)))
	if err != nil || bundle.Tenant != town || len(bundle.Heads) != 1 {
		t.Errorf("messages on a stick: %+v %v", bundle, err)
	}
	back, key, err := wire.ReadReturn(sampleOf(t, "stick"+wire.AnswersEnding))
	if err != nil || !key.Equal(d.keys.Sign.Public()) || back.Fetched != 1 || len(back.Answers) != 1 {
		t.Fatalf("answers on a stick: %+v %v", back, err)
	}
	a, err := wire.OpenAnswer(back.Answers[0].Answer, seal.Key{2}, kept.Number)
	if err != nil || a.Title != reported {
		t.Errorf("%+v %v", a, err)
	}
}

func sampleOf(t *testing.T, name string) []byte {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(samples, name))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func storeSample(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	check(os.RemoveAll(samples))
	dir := t.TempDir()
	d := open(t, dir)
	form := map[string]string{"form": d.ticket(t, "/"+town+"/send"), "text": reported, "wish": "hazard"}
	_, page := d.post(t, "/"+town+"/send", form, photoOf(t))
	number, words := receiptOf(t, page)
	number = numberOf(number)
	receipt, err := json.Marshal(stored{number, words})
	check(err)

	stick := t.TempDir()
	_, err = Exchange(t.Context(), dir, d.client.Address, stick)
	check(err)
	messages, err := os.ReadFile(filepath.Join(stick, wire.StickPrefix+town+wire.MessagesEnding))
	check(err)
	answer, err := (&wire.Answer{Title: reported, State: wire.StateWork}).Seal(seal.Key{2}, number)
	check(err)
	back, err := (&wire.Return{Tenant: town, At: time.Now().UnixMilli(), Fetched: 1, Site: wire.Site{Name: "枫桥镇"},
		Answers: []wire.Sealed{{Number: number, Answer: answer}}}).Sign(d.keys.Sign)
	check(err)
	check(os.CopyFS(filepath.Join(samples, "window"), os.DirFS(dir)))
	check(os.WriteFile(filepath.Join(samples, "receipt.json"), receipt, 0o600))
	check(os.WriteFile(filepath.Join(samples, "stick"+wire.MessagesEnding), messages, 0o600))
	check(os.WriteFile(filepath.Join(samples, "stick"+wire.AnswersEnding), back, 0o600))
}
