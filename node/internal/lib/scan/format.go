package scan

import (
	"bytes"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/media"
)

const (
	mediaPDF  = "application/pdf"
	mediaJPEG = "image/jpeg"
	mediaPNG  = "image/png"
	mediaTIFF = "image/tiff"
)

// Readable reports whether every page of a file of this media type can be shown as a picture, as a dossier needs.
func Readable(media string) bool {
	return slices.Contains([]string{mediaPDF, mediaJPEG, mediaPNG, mediaTIFF, "image/webp", "image/bmp", "image/gif"}, media)
}

// Silent reports whether a media type is sound or video, which has nothing to read.
func Silent(media string) bool {
	return strings.HasPrefix(media, "audio/") || strings.HasPrefix(media, "video/")
}

type format int

const (
	formatOther format = iota // Package office may know it.
	formatPDF
	formatTIFF
	formatPicture
	formatSilent
	formatHEIC
	formatArchive // other than ZIP
)

// formatOf tells a file by its first bytes.
func formatOf(file []byte) format {
	head := file[:min(len(file), 1024)]
	content := media.Detect(head)
	kind, refused := media.MediaOf("", "", head)
	switch {
	case content.OtherArchive() != "":
		return formatArchive
	case kind == "image/heic", content.Is("image/avif"):
		return formatHEIC
	case Silent(kind), content.Is("audio/flac", "video/x-flv"), isSILK(head):
		return formatSilent
	case kind == mediaTIFF:
		return formatTIFF
	case kind == mediaPDF:
		return formatPDF
	case Readable(kind):
		return formatPicture
	case (refused != nil || kind == media.MediaText) && bytes.Contains(head, []byte("%PDF-")) && bytes.Contains(file, []byte("endobj")):
		return formatPDF // Some servers put blank lines or a byte order mark before it.
	}
	return formatOther
}

// isSILK recognises a voice message of WeChat, which package media does not know.
func isSILK(head []byte) bool {
	return bytes.HasPrefix(bytes.TrimPrefix(head, []byte{2}), []byte("#!SILK"))
}
