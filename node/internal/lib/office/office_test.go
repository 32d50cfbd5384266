package office

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

func expect(t *testing.T, file, want string) {
	t.Helper()
	got := ""
	for p, err := range Parts([]byte(file)) {
		got += p.Name
		err = cmp.Or(err, p.Err)
		for label, applies := range map[string]bool{
			"aside": p.Aside, "picture": p.Picture && string(p.Data) == png, "file": p.Data != nil && !p.Picture,
			"unknown": errors.Is(err, ErrUnknown), "encrypted": errors.Is(err, ErrEncrypted), "damaged": errors.Is(err, ErrDamaged),
			"large": errors.Is(err, ErrTooLarge), "unsupported": errors.Is(err, ErrUnsupported),
		} {
			if applies {
				got += "[" + label + "]"
			}
		}
		got += p.Text
	}
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	for range Parts([]byte(file)) {
		break // The runtime panics if the iterator goes on.
	}
}

func TestFormats(t *testing.T) {
	expect(t, compoundFile("WordDocument", wordStream, "0Table", wordTable), "甲\t乙\n12\n[picture]")
	expect(t, compoundFile("Workbook", xlsStream), "\nA地块\t-12.5\t2024年1月1日\n13800000000\t是\n[picture]")
	for _, p := range packages {
		expect(t, zipped(p.members...), p.want)
	}
	for file, want := range markup {
		expect(t, file, want)
	}
}

func TestStrayNULsHideNoText(t *testing.T) {
	for _, file := range []string{"甲\x00乙12\n", "甲乙12\n\x00", pad("\xbc\xd7\xd2\xd212\n", 512),
		pad(wide("\ufeff甲乙12\n"), 512)} {
		expect(t, file, "甲乙12\n")
	}
	expect(t, pad("", 512), "[unknown]")
}

func TestReasonsDiffer(t *testing.T) {
	expect(t, "%PDF-1.4", "[unknown]")
	expect(t, compoundFile("EncryptedPackage", ""), "[encrypted]")
	expect(t, compoundFile("WordDocument", le(0xa5ec, 193, 0, 0, 0, 0x100)), "[encrypted]")
	expect(t, compoundFile("Workbook", biff(recBOF, 0x600)+biff(recFilePass)), "[encrypted]")
	expect(t, compoundFile("Book", biff(recBOF, 0x500)), "[unsupported]")
	expect(t, compoundFile("Workbook", biff(recBOF, 0x600)), "[damaged]")
	expect(t, zipped("word/document.xml", "<p><t>甲</t>"), "甲[damaged]")
	expect(t, strings.Replace(zipped("a", "甲"), "甲", "乙", 1), "a[damaged]")
}

func TestBadMembersLeaveTheRestReadable(t *testing.T) {
	expect(t, zipped("__MACOSX/a", "x", "locked", "x", "huge", "x", "\xbc\xd7", zipped("b", "%PDF-")),
		"locked[encrypted]huge[large]甲/b[file]")
	expect(t, zipped("a", zipped("b", zipped("c", zipped("d", zipped("e", "x")))), "f", "甲"), "a/b/c/d/e[large]f甲")
}

// smallReader has low limits, which keeps tests fast.
func smallReader(t *testing.T) *reader {
	r := &reader{left: 1 << 20, written: maxText - 1<<16, yield: func(p Part, _ error) bool {
		if !utf8.ValidString(p.Text) || p.Text == "" && p.Data == nil && p.Err == nil {
			t.Errorf("malformed part %+v", p)
		}
		return true
	}}
	t.Cleanup(r.flush)
	return r
}

func TestNestedFilesShareTheLimits(t *testing.T) {
	for _, content := range []string{pad(png, 300_000), strings.Repeat("x", 40_000)} {
		r, inner := smallReader(t), zipped("a", content)
		if r.skip(r.file([]byte(zipped("a", inner, "b", inner)))); !errors.Is(r.halt, ErrTooLarge) {
			t.Errorf("two members of %d bytes gave %v", len(content), r.halt)
		}
	}
}

func fuzzFile(t *testing.T, file string) {
	r := smallReader(t)
	r.skip(r.file([]byte(file)))
}

func FuzzDoc(f *testing.F) {
	f.Add([]byte(wordStream), []byte(wordTable))
	f.Fuzz(func(t *testing.T, word, table []byte) {
		r := smallReader(t)
		r.skip(r.doc(word, table, nil))
	})
}

func FuzzXLS(f *testing.F) {
	f.Add([]byte(xlsStream))
	f.Fuzz(func(t *testing.T, stream []byte) {
		r := smallReader(t)
		r.skip(r.xls(stream))
	})
}

// FuzzZippedXML replaces one member of a valid file and packs it again.
func FuzzZippedXML(f *testing.F) {
	for i, p := range packages {
		for m := 1; m < len(p.members); m += 2 {
			f.Add(uint8(i), uint8(m), p.members[m])
		}
	}
	f.Fuzz(func(t *testing.T, i, m uint8, content string) {
		members := slices.Clone(packages[int(i)%len(packages)].members)
		members[int(m)%len(members)|1] = content
		fuzzFile(t, zipped(members...))
	})
}

func FuzzMarkup(f *testing.F) {
	for file := range markup {
		f.Add(file)
	}
	f.Fuzz(fuzzFile)
}

func FuzzContainers(f *testing.F) {
	f.Add(compoundFile("Workbook", xlsStream))
	f.Add(zipped("a", zipped("b", "甲"), "locked", "x"))
	f.Fuzz(fuzzFile)
}
