// Package photo takes out of pictures, videos and recordings what they tell beside what
// they show: place, time, camera, owner, previews of what was cut away. Which
// side is up stays. A file keeps its length, since what is taken out becomes
// zeros in its place, so that nothing in it has to move and a large one is
// never held in memory.
package photo

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strings"
)

// Media are the types that carry such data and are known here.
var Media = []string{"image/jpeg", "image/png", "image/webp", "image/heic", "image/heif", "image/tiff", "image/gif",
	"video/mp4", "audio/mp4", "video/quicktime", "video/webm", "video/x-msvideo", "video/x-ms-wmv",
	"audio/x-ms-wma", "audio/wav", "audio/mpeg", "audio/aac", "audio/ogg"}

// Tells reports whether files of a media type may tell more than they show.
func Tells(media string) bool { return slices.Contains(Media, media) }

// Plain reads a file without what it tells beside what it shows. in is read
// here and while the result is; it fails only where in does.
func Plain(media string, in io.ReaderAt, size int64) (io.Reader, error) {
	f := &file{in: in, size: size}
	switch media {
	case "image/jpeg":
		f.jpeg()
	case "image/png":
		f.png()
	case "image/webp":
		f.webp()
	case "image/tiff":
		f.tiff()
	case "image/gif":
		f.gif()
	case "video/webm":
		f.webm()
	case "video/x-msvideo", "audio/wav":
		f.riff()
	case "video/x-ms-wmv", "audio/x-ms-wma":
		f.asf()
	case "audio/mpeg", "audio/aac":
		f.mpeg()
	case "audio/ogg":
		f.ogg()
	default:
		f.boxes("", 0, size, strings.HasPrefix(media, "image/"))
	}
	if f.err != nil {
		return nil, f.err
	}
	return &reader{file: f, left: apart(f.out)}, nil
}

// apart puts patches in their order. Of two that overlap the first counts, so
// that no place is written twice, whatever a file says of itself.
func apart(all []patch) (out []patch) {
	slices.SortStableFunc(all, func(a, b patch) int { return cmp.Compare(a.at, b.at) })
	end := int64(0)
	for _, p := range all {
		if p.end <= end {
			continue
		}
		if over := end - p.at; over > 0 {
			p.at, p.with = end, p.with[min(over, int64(len(p.with))):]
		}
		end = p.end
		out = append(out, p)
	}
	return out
}

// patch is a stretch that is replaced: by with, and zeros after it.
type patch struct {
	at, end int64
	with    []byte
}

// file is one that is looked through.
type file struct {
	in   io.ReaderAt
	size int64
	out  []patch
	err  error // of in; a file that ends too soon is none
}

// most patches of one file; cameras write a few dozen parts. Of one that has
// more nothing behind them is given.
const most = 10_000

// bytes reads up to n bytes, fewer at the end of the file.
func (f *file) bytes(at int64, n int) []byte {
	if f.err != nil || at < 0 || at >= f.size || n <= 0 || len(f.out) > most {
		return nil
	}
	b := make([]byte, min(int64(n), f.size-at))
	n, err := f.in.ReadAt(b, at)
	if err != nil && !errors.Is(err, io.EOF) {
		f.err = err
	}
	return b[:n]
}

// blank takes a stretch out. What it has to say first counts as far as it
// fits.
func (f *file) blank(at, end int64, with ...byte) {
	if len(f.out) == most {
		end = f.size
	}
	if end = min(end, f.size); at < end && len(f.out) <= most {
		f.out = append(f.out, patch{at, end, with[:min(int64(len(with)), end-at)]})
	}
}

// reader gives the file with its patches.
type reader struct {
	*file
	at   int64
	left []patch
}

func (r *reader) Read(p []byte) (int, error) {
	if r.at >= r.size {
		return 0, io.EOF
	}
	p = p[:min(int64(len(p)), r.size-r.at)]
	n, err := r.in.ReadAt(p, r.at)
	for len(r.left) > 0 && r.left[0].end <= r.at {
		r.left = r.left[1:]
	}
	for _, x := range r.left {
		if x.at >= r.at+int64(n) {
			break
		}
		x.apply(p[:n], r.at)
	}
	r.at += int64(n)
	if n > 0 && errors.Is(err, io.EOF) {
		err = nil
	}
	return n, err
}

// apply writes the patch over what was read from a place on.
func (x patch) apply(p []byte, from int64) {
	for at := max(x.at, from); at < min(x.end, from+int64(len(p))); at++ {
		p[at-from] = 0
		if i := at - x.at; i < int64(len(x.with)) {
			p[at-from] = x.with[i]
		}
	}
}
