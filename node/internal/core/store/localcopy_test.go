package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestLocalCopyHasOnlyTheChosenRows(t *testing.T) {
	t.Parallel()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	from, err := OpenLocal(filepath.Join(t.TempDir(), "local.db"))
	check(err)
	defer from.Close()
	large, secret, until := bytes.Repeat([]byte{7}, copyBatch/2), []byte("a secret"), time.Now().Add(time.Hour)
	for i := range byte(5) { // These take three batches.
		check(from.Put("kept", []byte{i}, large, until))
	}
	check(errors.Join(from.Put("kept", []byte("expired"), secret, time.UnixMilli(1)), from.Put("kept", []byte("refused"), secret, until),
		from.Put("kept", []byte("rewritten"), secret, time.Time{}), from.Put("cache", []byte("row"), secret, until)))

	path := filepath.Join(t.TempDir(), "copy.db")
	check(from.CopyTo(path, []string{"absent", "kept"}, func(_ string, row LocalRow) ([]byte, bool) {
		if string(row.Key) == "rewritten" {
			return []byte("other"), true
		}
		return row.Value, string(row.Key) != "refused"
	}))
	raw, err := os.ReadFile(path)
	if check(err); bytes.Contains(raw, secret) {
		t.Error("the file has a row that was left out")
	}
	if !bytes.Contains(raw, append(binary.BigEndian.AppendUint64(nil, uint64(until.UnixMilli())), large...)) {
		t.Error("the rows lost the time at which they expire")
	}
	to, err := OpenLocal(path)
	check(err)
	defer to.Close()
	rows, err := to.Scan("kept", nil, 10)
	if check(err); len(rows) != 6 || !bytes.Equal(rows[4].Value, large) || string(rows[5].Value) != "other" {
		t.Errorf("the copy has %d rows, or other values", len(rows))
	}
}
