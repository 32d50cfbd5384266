package httpapi_test

import (
	"bytes"
	"encoding/json"
	"image"
	"image/color"
	"image/png"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestWallsShowTheCentresTitle(t *testing.T) {
	t.Parallel()
	onOneBox(t, []doorPart{{"title", doorway.title}})
}

func (d doorway) title() {
	var display api.Display
	d.clients[system].want(201, "POST", "/displays", values{"name": "大厅"}, &display)
	_, token, _ := strings.Cut(display.URL, "token=")
	title := func() api.WallTitle {
		var w api.WallSnapshot
		_, body := d.seenBy(token, "/wall/snapshot")
		fixture.Must(d.T, json.Unmarshal(body, &w))
		return w.Title
	}
	d.clients[leader].want(200, "PUT", "/wall/title", values{"name": " 枫桥镇社会治理中心 ", "welcome": "欢迎考察组"}, nil)
	if got := title(); got.Name != "枫桥镇社会治理中心" || got.Welcome != "" {
		d.Errorf("the usual layout has %+v", got)
	}
	d.clients[duty].want(204, "PUT", "/displays/"+display.ID+"/layout", values{"layout": "visitor"}, nil)
	if got := title(); got.Welcome != "欢迎考察组" {
		d.Errorf("visitors get %+v", got)
	}

	picture := image.NewNRGBA(image.Rect(0, 0, 1600, 800))
	picture.Set(800, 400, color.White)
	var file bytes.Buffer
	fixture.Must(d.T, png.Encode(&file, picture))
	upload := func(body string) int {
		status, _ := d.clients[system].with("PUT", "/wall/emblem", strings.NewReader(body),
			map[string]string{"Content-Type": "application/octet-stream"})
		return status
	}
	for body, want := range map[string]int{"<svg onload='x()'/>": 422, file.String()[:200]: 422, strings.Repeat("x", 5<<20+1): 413} {
		if status := upload(body); status != want || title().Emblem != "" {
			d.Errorf("%.20q: %d", body, status)
		}
	}
	if status := upload(file.String() + "appended"); status != 200 || title().Emblem == "" {
		d.Fatalf("a picture: %d", status)
	}
	_, body := d.seenBy(token, "/wall/emblem")
	got, err := png.Decode(bytes.NewReader(body))
	fixture.Must(d.T, err)
	if _, _, _, alpha := got.At(0, 0).RGBA(); got.Bounds().Size() != image.Pt(400, 200) || alpha != 0 ||
		bytes.Contains(body, []byte("appended")) {
		d.Errorf("the wall gets %v with an opacity of %d, or more than the pixels", got.Bounds(), alpha)
	}
	d.clients[system].want(204, "DELETE", "/wall/emblem", nil, nil)
	if status, _ := d.seenBy(token, "/wall/emblem"); status != 404 || title().Emblem != "" || title().Name == "" {
		d.Errorf("after its removal: %d, %+v", status, title())
	}
}
