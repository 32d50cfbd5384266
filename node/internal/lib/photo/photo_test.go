package photo

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"image"
	"image/color"
	"image/gif"
	"image/jpeg"
	"image/png"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
)

const secret = "N29.716 E120.236 iPhone of Zhao"

// tiff says which side is up, and a secret.
func tiff(order binary.AppendByteOrder, side uint16) []byte {
	out := []byte("MM")
	if order.String() == binary.LittleEndian.String() {
		out = []byte("II")
	}
	out = order.AppendUint16(out, 42)
	out = order.AppendUint32(out, 8)
	out = order.AppendUint16(out, 2)
	for _, e := range []struct{ tag, kind, n, v uint16 }{{0x010f, 2, uint16(len(secret)), 38}, {tagOrientation, 3, 1, side}} {
		out = order.AppendUint16(order.AppendUint16(out, e.tag), e.kind)
		out = order.AppendUint32(out, uint32(e.n))
		if e.kind == 3 {
			out = order.AppendUint16(order.AppendUint16(out, e.v), 0)
		} else {
			out = order.AppendUint32(out, uint32(e.v))
		}
	}
	return append(order.AppendUint32(out, 0), secret...)
}

func picture() image.Image {
	m := image.NewGray(image.Rect(0, 0, 90, 60))
	for i := range m.Pix {
		m.Pix[i] = byte(i * 7 % 251)
	}
	m.Set(0, 0, color.White)
	return m
}

func segment(marker byte, data ...string) []byte {
	body := strings.Join(data, "")
	return append(binary.BigEndian.AppendUint16([]byte{0xff, marker}, uint16(len(body)+2)), body...)
}

func jpegWith(side uint16, order binary.AppendByteOrder) []byte {
	var b bytes.Buffer
	_ = jpeg.Encode(&b, picture(), nil) // a buffer takes everything
	plain := b.Bytes()
	return slices.Concat(
		plain[:2],
		segment(jpegAPP1, string(exifMark), string(tiff(order, side))),
		segment(jpegAPP1, "http://ns.adobe.com/xap/1.0/\x00", secret),
		segment(jpegAPP2, "ICC_PROFILE\x00", "colours"),
		segment(jpegAPP2, "MPF\x00", secret),
		segment(0xed, "Photoshop 3.0\x00", secret),
		segment(jpegCOM, secret),
		plain[2:],
		plain[:2],
		segment(jpegAPP1, secret),
		plain[2:],
		[]byte(secret),
	)
}

func chunk(name, data string) []byte {
	out := append(binary.BigEndian.AppendUint32(nil, uint32(len(data))), name+data...)
	return binary.BigEndian.AppendUint32(out, crc32.ChecksumIEEE(out[4:]))
}

func pngWith(side uint16) []byte {
	var b bytes.Buffer
	_ = png.Encode(&b, picture()) // as above
	plain := b.Bytes()
	return slices.Concat(
		plain[:33],
		chunk("pHYs", "\x00\x00\x0b\x13\x00\x00\x0b\x13\x01"),
		chunk("eXIf", string(tiff(binary.BigEndian, side))),
		chunk("tEXt", "Author\x00"+secret),
		chunk("zxIf", strings.Repeat(secret, 5000)),
		plain[33:],
		[]byte(secret),
	)
}

func riff(name, data string) string {
	return name + string(binary.LittleEndian.AppendUint32(nil, uint32(len(data)))) + data + strings.Repeat("\x00", len(data)%2)
}

func webpWith(side uint16) []byte {
	body := "WEBP" + riff("VP8X", "0123456789") + riff(
		"VP8 ",
		"picture",
	) + riff("EXIF", string(tiff(binary.LittleEndian, side))) + riff("XMP ", secret)
	return []byte(riff("RIFF", body) + secret)
}

func box(name string, data ...string) string {
	body := strings.Join(data, "")
	return string(binary.BigEndian.AppendUint32(nil, uint32(len(body)+8))) + name + body
}

func video() []byte {
	long := "\x00\x00\x00\x01mdat\x00\x00\x00\x00\x00\x00\x00\x17picture" // its length is a longer number
	times := "\x00\x00\x00\x00" + "\xe0\x01\x02\x03\xe0\x01\x02\x03"
	track := box(
		"trak",
		box("tkhd", times, "matrix"),
		box(
			"mdia",
			box("mdhd", "\x01\x00\x00\x00", "\xe0\x01\x02\x03\xe0\x01\x02\x03\xe0\x01\x02\x03\xe0\x01\x02\x03", "scale"),
			box("minf", "order"),
		),
		box("udta", secret),
	)
	return []byte(
		box("ftyp", "qt  ") + long + box(
			"moov",
			box("mvhd", times, "scale"),
			track,
			box("udta", box("\xa9xyz", secret)),
			box("meta", secret),
		) + box("free", secret) + box("uuid", secret),
	)
}

func heic() []byte {
	entry := func(id byte, kind string) string {
		return box("infe", "\x02\x00\x00\x00\x00", string(id), "\x00\x00", kind, "\x00")
	}
	make := func(at byte) string {
		index := "\x01\x00\x00\x00\x44\x00\x00\x03" // numbers of four bytes, three parts
		for _, p := range []struct{ id, method, at, n byte }{{1, 0, at, 7}, {2, 0, at + 7, byte(len(secret))},
			{3, 1, 0, byte(len(secret))}} {
			index += "\x00" + string(rune(p.id)) + "\x00" + string(rune(p.method)) + "\x00\x00\x00\x01\x00\x00\x00"
			index = string(append(append([]byte(index), p.at), 0, 0, 0, p.n))
		}
		meta := box(
			"meta",
			"\x00\x00\x00\x00",
			box("pitm", "\x00\x00\x00\x00\x00\x01"),
			box("iinf", "\x00\x00\x00\x00\x00\x03", entry(1, "hvc1"), entry(2, "Exif"), entry(3, "mime")),
			box("iprp", "irot"),
			box("idat", secret),
			box("iloc", index),
		)
		return box("ftyp", "heic") + box("mdat", "picture", secret) + meta
	}
	return []byte(make(20))
}

func gifWith() []byte {
	var b bytes.Buffer
	colours := color.Palette{color.White, color.Black}
	moving := &gif.GIF{Delay: []int{5, 5}}
	for range 2 {
		moving.Image = append(moving.Image, image.NewPaletted(image.Rect(0, 0, 9, 6), colours))
	}
	_ = gif.EncodeAll(&b, moving) // as above
	plain := b.Bytes()
	const at = 13
	comment := "\x21\xfe" + string(rune(len(secret))) + secret + "\x00"
	xmp := "\x21\xff\x0bXMP DataXMP" + strings.Repeat(secret, 40) + "\x01"
	for i := 255; i >= 0; i-- { // whatever length the text seemed to tell, this leads to the end
		xmp += string([]byte{byte(i)})
	}
	return slices.Concat(plain[:at], []byte(comment+xmp+"\x00"), plain[at:], []byte(secret))
}

// scan is a TIFF of two pages, of which the first names camera and place.
func scan(order binary.AppendByteOrder) []byte {
	type entry struct {
		tag, kind uint16
		n, v      uint32
	}
	long := uint32(len(secret))
	directory := func(next uint32, all ...entry) (out []byte) {
		out = order.AppendUint16(nil, uint16(len(all)))
		for _, e := range all {
			out = order.AppendUint16(order.AppendUint16(out, e.tag), e.kind)
			out = order.AppendUint32(order.AppendUint32(out, e.n), e.v)
		}
		return order.AppendUint32(out, next)
	}
	out := order.AppendUint32(order.AppendUint16([]byte("MM"), 42), 8+2*long+7)
	if order.String() == binary.LittleEndian.String() {
		out[0], out[1] = 'I', 'I'
	}
	out = append(out, secret+secret+"picture"...)
	first := uint32(len(out))
	second := first + 2 + 5*12 + 4
	out = append(out, directory(second,
		entry{256, 4, 1, 9}, entry{271, 2, long, 8}, entry{273, 4, 1, 8 + 2*long}, entry{tagOrientation, 3, 1, 1},
		entry{tagGPS, 4, 1, second + 2 + 12 + 4})...)
	out = append(out, directory(0, entry{306, 2, long, 8})...)
	return append(out, directory(0, entry{2, 2, long, 8 + long}, entry{1, 2, 2, 0xe0010203})...)
}

func element(id, data string) string {
	return id + string(binary.BigEndian.AppendUint16(nil, 0x4000|uint16(len(data)))) + data
}

// recorded is a WebM as browsers write it: nothing long tells its length.
func recorded() []byte {
	const open = "\x01\xff\xff\xff\xff\xff\xff\xff"
	return []byte(element("\x1a\x45\xdf\xa3", "webm") + "\x18\x53\x80\x67" + open +
		element("\x15\x49\xa9\x66", element("\x2a\xd7\xb1", "scale")+element("\x7b\xa9", secret)+element("\x44\x61", "\xe0\x01\x02\x03")) +
		element("\x16\x54\xae\x6b", "order") +
		"\x1f\x43\xb6\x75" + open + element("\xe7", "\x00") + element("\xa3", "picture") +
		"\x1f\x43\xb6\x75" + open + element("\xe7", "\x01") + element("\xa3", "another") +
		element("\x12\x54\xc3\x67", strings.Repeat(secret, 9)))
}

func avi() []byte {
	list := func(kind, data string) string { return riff("LIST", kind+data) }
	head := list("hdrl", riff("avih", "size")+list("strl", riff("strh", "order")+riff("strn", secret)+riff("strd", secret))+
		riff("IDIT", secret))
	return []byte(riff("RIFF", "AVI "+head+list("INFO", riff("ICRD", secret))+riff("JUNK", secret)+
		list("movi", riff("00dc", "picture"))+riff("idx1", "index")) + secret)
}

func wmv() []byte {
	object := func(id, data string) string {
		return id + string(binary.LittleEndian.AppendUint64(nil, uint64(len(data)+24))) + data
	}
	file := strings.Repeat("\x07", 24) + "\xe0\x01\x02\x03\xe0\x01\x02\x03" + "length"
	return []byte(object(asfHeader, "number"+ // of objects, and two bytes more
		object(asfFile, file)+
		object(strings.Repeat("c", 16), secret)+
		object(asfExtension, strings.Repeat("x", 22)+object(strings.Repeat("m", 16), secret))+
		object(asfPlayed[0], "order")) + object(strings.Repeat("d", 16), "picture"))
}

func mp3() []byte {
	ape := "APETAGEX" + strings.Repeat("\x01", 24) + secret + "APETAGEX" + "\xd0\x07\x00\x00" + string([]byte{byte(len(secret)) + 32, 0, 0,
		0}) + strings.Repeat("\x01", 16)
	return []byte("ID3\x04\x00\x00\x00\x00\x00" + string(rune(len(secret))) + secret + "sound" + ape + "TAG" + secret +
		strings.Repeat(" ", 125-len(secret)))
}

// oggWith has notes that go on over two pages.
func oggWith() []byte {
	page := func(packets ...int) func(string) []byte {
		return func(data string) []byte {
			out := slices.Concat([]byte("OggS"), make([]byte, 22), []byte{byte(len(packets))})
			for _, n := range packets {
				out = append(out, byte(n))
			}
			out = append(out, data...)
			binary.LittleEndian.PutUint32(out[22:], oggSum(out))
			return out
		}
	}
	notes := "\x03vorbis" + strings.Repeat(secret, 10) + "\x01"
	return slices.Concat(page(8)("\x01vorbis\x07"), page(255)(notes[:255]), page(len(notes)-255, 5)(notes[255:]+"sound"), page(5)("sound"))
}

// TestOggPagesFit: players leave out a page whose sum is wrong.
func TestOggPagesFit(t *testing.T) {
	out := plain(t, "audio/ogg", oggWith())
	for _, page := range bytes.SplitAfter(out, []byte("OggS"))[1:] {
		page = append([]byte("OggS"), bytes.TrimSuffix(page, []byte("OggS"))...)
		sum := binary.LittleEndian.Uint32(page[22:])
		clear(page[22:26])
		if sum != oggSum(page) {
			t.Errorf("a page has the sum of another: %q", page)
		}
	}
}

func plain(t *testing.T, media string, in []byte) []byte {
	t.Helper()
	r, err := Plain(media, bytes.NewReader(in), int64(len(in)))
	if err != nil {
		t.Fatal(err)
	}
	out, err := io.ReadAll(iotest.HalfReader(r))
	if err != nil || len(out) != len(in) {
		t.Fatalf("%s: %d bytes of %d, %v", media, len(out), len(in), err)
	}
	return out
}

// TestPlain: nothing is told beside the picture, which stays as it is.
func TestPlain(t *testing.T) {
	decoded := func(b []byte) image.Image {
		m, _, err := image.Decode(bytes.NewReader(b))
		if err != nil {
			t.Fatal(err)
		}
		return m
	}
	for name, c := range map[string]struct {
		media string
		in    []byte
		keeps []string
		side  bool
	}{
		"jpeg, turned":              {"image/jpeg", jpegWith(6, binary.BigEndian), []string{"ICC_PROFILE\x00colours"}, true},
		"jpeg, turned, other order": {"image/jpeg", jpegWith(3, binary.LittleEndian), []string{"ICC_PROFILE\x00colours"}, true},
		"jpeg, as it lies":          {"image/jpeg", jpegWith(1, binary.BigEndian), []string{"ICC_PROFILE\x00colours"}, false},
		"png, turned":               {"image/png", pngWith(8), []string{"pHYs"}, true},
		"png, as it lies":           {"image/png", pngWith(1), []string{"pHYs"}, false},
		"webp":                      {"image/webp", webpWith(6), []string{"VP8 \x07\x00\x00\x00picture"}, true},
		"video":                     {"video/quicktime", video(), []string{"picture", "matrix", "scale", "order"}, false},
		"heic":                      {"image/heic", heic(), []string{"picture", "irot", "hvc1"}, false},
		"gif":                       {"image/gif", gifWith(), []string{"NETSCAPE2.0"}, false},
		"tiff":                      {"image/tiff", scan(binary.BigEndian), []string{"picture"}, true},
		"tiff, other order":         {"image/tiff", scan(binary.LittleEndian), []string{"picture"}, false},
		"webm":                      {"video/webm", recorded(), []string{"scale", "order", "picture", "another"}, false},
		"avi":                       {"video/x-msvideo", avi(), []string{"size", "order", "picture", "index"}, false},
		"wav": {"audio/wav",
			[]byte(riff("RIFF", "WAVE"+riff("fmt ", "pace")+riff("bext", secret)+riff("data", "sound"))), []string{"pace", "sound"}, false},
		"wmv":                        {"video/x-ms-wmv", wmv(), []string{"length", "order", "picture"}, false},
		"mp3":                        {"audio/mpeg", mp3(), []string{"sound"}, false},
		"ogg":                        {"audio/ogg", oggWith(), []string{"\x01vorbis\x07", "\x03vorbis", "\x01sound"}, false},
		"a video that says it is mp": {"video/mp4", video(), []string{"picture"}, false},
	} {
		out := plain(t, c.media, c.in)
		if bytes.Contains(out, []byte("Zhao")) || bytes.Contains(out, []byte("E120")) || bytes.Contains(out, []byte("\xe0\x01\x02\x03")) {
			t.Errorf("%s still tells: %q", name, out)
		}
		for _, k := range c.keeps {
			if !bytes.Contains(out, []byte(k)) {
				t.Errorf("%s lost %q", name, k)
			}
		}
		if at := bytes.Index(out, []byte("MM\x00*")); (at >= 0) != c.side ||
			at >= 0 &&
				orientation(out[at:]) != orientation(
					c.in[max(bytes.Index(c.in, []byte("MM\x00*")), bytes.Index(c.in, []byte("II*\x00"))):],
				) {
			t.Errorf("%s: another side is up", name)
		}
		if strings.HasPrefix(name, "jpeg") || strings.HasPrefix(name, "png") {
			if was, is := decoded(c.in), decoded(out); !slices.Equal(was.(*image.Gray).Pix, is.(*image.Gray).Pix) {
				t.Errorf("%s is another picture", name)
			}
		}
		if name == "gif" {
			was, _ := gif.DecodeAll(bytes.NewReader(c.in))
			if is, err := gif.DecodeAll(bytes.NewReader(out)); err != nil || len(is.Image) != 2 ||
				!slices.Equal(is.Image[1].Pix, was.Image[1].Pix) {
				t.Errorf("it is another picture: %v", err)
			}
		}
		if again := plain(t, c.media, out); !bytes.Equal(again, out) {
			t.Errorf("%s: taken out twice it differs", name)
		}
	}
}

// FuzzPlain: whatever a file claims, its length stays, and it ends soon.
func FuzzPlain(f *testing.F) {
	for _, in := range [][]byte{jpegWith(6, binary.BigEndian), pngWith(6), webpWith(6), video(), heic(), gifWith(),
		scan(binary.LittleEndian), recorded(), avi(), wmv(), mp3(), oggWith()} {
		f.Add(in)
		f.Add(in[:len(in)/2])
	}
	f.Fuzz(func(t *testing.T, in []byte) {
		for _, media := range Media {
			plain(t, media, in)
		}
	})
}
