package httpapi_test

import (
	"bytes"
	"encoding/binary"
	"net/http"
	"testing"
	"time"
)

func TestUnchangedBaseMapIsNotSentAgain(t *testing.T) {
	t.Parallel()
	onOneBox(t, []doorPart{{"base map", doorway.baseMap}})
}

func (d doorway) baseMap() {
	tiles := make([]byte, 127+50) // a PMTiles header, and 50 bytes of images
	copy(tiles, "PMTiles\x03")
	binary.LittleEndian.PutUint64(tiles[56:], 127)
	binary.LittleEndian.PutUint64(tiles[64:], 50)
	tiles[99] = 2
	for i, degree := range []uint32{119, 29, 121, 30} {
		binary.LittleEndian.PutUint32(tiles[102+4*i:], degree*1e7)
	}
	admin := d.clients[system]
	if status, body := admin.with("PUT", "/basemap", bytes.NewReader(tiles),
		map[string]string{"Content-Type": "application/octet-stream"}); status != http.StatusOK {
		d.Fatalf("%d %s", status, body)
	}
	since := map[string]string{"If-Modified-Since": time.Now().Add(time.Hour).UTC().Format(http.TimeFormat)}
	if status, body := admin.with("GET", "/wall/basemap", nil, since); status != http.StatusNotModified || len(body) > 0 {
		d.Errorf("%d %s", status, body)
	}
}
