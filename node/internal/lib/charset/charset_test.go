package charset

import (
	"bytes"
	"errors"
	"io"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/iotest"

	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
)

func encode(t *testing.T, e Encoding, s string) []byte {
	t.Helper()
	out, err := []byte(s), error(nil)
	switch e {
	case UTF16LE:
		out, err = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM).NewEncoder().Bytes(out)
	case UTF16BE:
		out, err = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM).NewEncoder().Bytes(out)
	case GB18030:
		out, err = simplifiedchinese.GB18030.NewEncoder().Bytes(out)
	}
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestText(t *testing.T) {
	const list = "姓名\t村\r\n王㐂\t枫源村 1\r\n"
	for name, data := range map[string][]byte{
		"UTF-8":                      []byte(list),
		"UTF-8 with a mark":          []byte("\ufeff" + list),
		"ANSI":                       encode(t, GB18030, list),
		"GB18030 with its mark":      encode(t, GB18030, "\ufeff"+list),
		"Unicode text":               encode(t, UTF16LE, "\ufeff"+list),
		"Unicode text, big endian":   encode(t, UTF16BE, "\ufeff"+list),
		"UTF-16 that lost its mark":  encode(t, UTF16LE, list),
		"UTF-16 BE without its mark": encode(t, UTF16BE, list),
	} {
		if got, err := Text(data); err != nil || got != list {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
}

// Names with characters that an office made itself stand in old registers.
func TestSelfMadeCharacters(t *testing.T) {
	for bytes, want := range map[string]string{
		"\xcd\xf5\xaa\xa1": "王\ue000", "\xaf\xfe": "\ue233", "\xf8\xa1": "\ue234", "\xfe\xfe": "\ue4c5",
		"\xa1\x40": "\ue4c6", "\xa1\x80": "\ue505", "\xa7\xa0\xcd\xf5": "\ue765王", "\xfe\x59": "\u9fb4", "\xa8\xbc": "ḿ",
	} {
		if got, err := Text([]byte(bytes)); err != nil || got != want {
			t.Errorf("% x: %q, %v; want %q", bytes, got, err, want)
		}
	}
}

func TestNoText(t *testing.T) {
	for _, file := range []string{"a\x00\x00\x00\x01\x02", "姓名,电话\r\n王\x00某,1\r\n"} {
		if _, err := Text([]byte(file)); !errors.Is(err, ErrBinary) {
			t.Errorf("a binary file: %v", err)
		}
	}
	for name, data := range map[string]string{
		"cut in the middle of a character": strings.Repeat("枫源村\n", 20) + "\xe6\x9e\n",
		"no encoding's bytes":              strings.Repeat("\xcd\xf5\n", 20) + "\xff\xff\n",
	} {
		var damaged *DamagedError
		if _, err := Text([]byte(data)); !errors.As(err, &damaged) || damaged.Line != 21 {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// Blocks of any size, as disks and lines give them, read the same text.
func TestAnyBlocks(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		var text []rune
		for range r.IntN(300) {
			text = append(text, []rune("王枫源村1,\n㐂𬭸")[r.IntN(9)])
		}
		want := string(text)
		raw := bytes.ReplaceAll(encode(t, GB18030, want), []byte("\xcd\xf5"), []byte("\xaa\xa1"))
		want = strings.ReplaceAll(want, "王", "\ue000")
		got, err := io.ReadAll(GB18030.NewReader(iotest.OneByteReader(bytes.NewReader(raw))))
		if err != nil || string(got) != want {
			t.Fatalf("%q, %v; want %q", got, err, want)
		}
	}
}

func FuzzText(f *testing.F) {
	f.Add([]byte("王\ufeff"))
	f.Add([]byte("\xff\xfea\x00"))
	f.Add([]byte("\xaa\xa1\x81\x30"))
	f.Fuzz(func(t *testing.T, data []byte) {
		text, err := Text(data)
		if err == nil && strings.ContainsRune(text, '\ufffd') && !bytes.Contains(data, []byte("\ufffd")) {
			t.Errorf("% x is read as %q", data, text)
		}
	})
}
