package node_test

import (
	"bytes"
	"encoding/binary"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/service"
)

// sharing is a county and one township at the newest level, each with somebody who has both administrators' roles.
type sharing struct {
	*testing.T
	county, town *countyBox
	admin        map[*countyBox]service.Caller
}

var settingJobs = []string{"county_wide.gateway", "county_wide.sign_in", "county_wide.time_server", "county_wide.base_map",
	"county_wide.window"}

func newSharing(t *testing.T) sharing {
	s := sharing{t, newCountyBox(t, countyCode), newCountyBox(t, townA), map[*countyBox]service.Caller{}}
	for _, b := range []*countyBox{s.county, s.town} {
		admin := b.person(t, "xitong", domain.Grant{Role: domain.RoleSystemAdmin, Organisation: b.Box.Organisation()})
		admin.Grants = append(slices.Clone(admin.Grants), domain.Grant{Role: domain.RoleSecurityAdmin, Organisation: b.Box.Organisation()})
		s.admin[b] = admin
	}
	federate(t, s.county, s.town)
	until(t, "the level does not arrive", func() bool { return atNewestLevel(s.county) && atNewestLevel(s.town) })
	converge(t, time.Minute, s.county, s.town)
	return s
}

func (s sharing) do(b *countyBox, operation string, in any) {
	s.Helper()
	b.invoke(s.T, s.admin[b], operation, "", in, nil)
}

func (s sharing) state(b *countyBox, id string) (state countywide.CountySetting) {
	s.Helper()
	b.invoke(s.T, s.admin[b], "getCounty"+id, "", nil, &state)
	return state
}

// await hurries the jobs of both boxes until something holds.
func (s sharing) await(what string, done func() bool) {
	s.Helper()
	until(s.T, what, func() bool {
		s.county.runJobs(s.T, settingJobs...)
		s.town.runJobs(s.T, settingJobs...)
		return done()
	})
}

func (s sharing) offer(id string) {
	s.Helper()
	s.do(s.county, "switchCounty"+id, object{"on": true})
	s.await(id+" is not offered", func() bool { return s.state(s.town, id).Offered })
}

func (s sharing) awaitApplies(id string, applies bool) {
	s.Helper()
	s.await("the wrong "+id+" applies", func() bool { return s.state(s.town, id).Applies == applies })
}

//test:long
func TestCountyGateway(t *testing.T) {
	t.Parallel()
	s := newSharing(t)
	var heard atomic.Value // path and secret of the last message
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		_, secret, _ := r.BasicAuth()
		heard.Store(r.URL.Path + " " + secret)
	}))
	defer server.Close()
	set := func(b *countyBox, path, secret string) {
		s.do(b, "putGateway", object{"sms": object{"address": server.URL + path}, "voice": object{}, "user": "u", "secret": secret})
	}
	sends := func() string {
		if s.town.Box.Call(t.Context(), s.admin[s.town], "tryGateway", nil, object{"way": "sms", "phone": "13800000001"}, nil) != nil {
			return "nothing"
		}
		return heard.Load().(string)
	}
	expect := func(when, want string) {
		t.Helper()
		if got := sends(); got != want {
			t.Fatalf("%s the township sends %q, want %q", when, got, want)
		}
	}

	set(s.county, "/county", "county-secret-1")
	converge(t, time.Minute, s.county, s.town)
	s.await("", func() bool { return true })
	expect("before the county offers it", "nothing")
	s.offer("Gateway")
	s.awaitApplies("Gateway", true)
	expect("once it is offered", "/county county-secret-1")
	group := object{"preset": "wecom", "address": server.URL + "/robot?key=k"}
	s.do(s.town, "putGateway", object{"sms": object{}, "voice": object{}, "group": group})
	expect("with a group of its own", "/county county-secret-1")
	set(s.county, "/county", "county-secret-2")
	s.await("a new secret does not arrive", func() bool { return sends() == "/county county-secret-2" })
	s.await("the county does not see who uses it", func() bool { return len(s.state(s.county, "Gateway").Using) == 1 })

	for _, b := range []*countyBox{s.county, s.town} {
		succeed(t, filepath.WalkDir(b.dir, func(path string, e fs.DirEntry, err error) error {
			if err != nil || !e.Type().IsRegular() {
				return nil // a running box makes and removes files
			}
			if body, _ := os.ReadFile(path); bytes.Contains(body, []byte("county-secret")) {
				t.Errorf("%s has the secret in the open", path)
			}
			return nil
		}))
	}

	s.town.backUp(t)() // restored, and started with its line cut
	s.town.runJobs(t, settingJobs...)
	expect("restored with its line cut", "/county county-secret-2")
	s.town.line.set(false)
	converge(t, time.Minute, s.county, s.town)

	set(s.town, "/own", "own-secret")
	expect("with its own", "/own own-secret")
	s.await("the county does not see the override", func() bool { return len(s.state(s.county, "Gateway").Others) == 1 })
	expect("after the jobs ran", "/own own-secret")
	s.do(s.town, "switchCountyGateway", object{"on": true})
	s.awaitApplies("Gateway", true)
	expect("following again", "/county county-secret-2")
	s.do(s.county, "switchCountyGateway", object{"on": false})
	s.awaitApplies("Gateway", false)
	expect("after the county withdrew it", "/own own-secret")
}

//test:long
func TestCountySignInAndTimeServer(t *testing.T) {
	t.Parallel()
	s := newSharing(t)
	directory, err := net.Listen("tcp", "127.0.0.1:0")
	succeed(t, err)
	defer directory.Close()
	go func() { // It accepts every LDAP bind with one password.
		for line, err := directory.Accept(); err == nil; line, err = directory.Accept() {
			request := make([]byte, 512)
			if n, _ := line.Read(request); n > 5 {
				result := map[bool]byte{true: 0, false: 49}[strings.Contains(string(request), "of-the-directory")]
				_, _ = line.Write([]byte{0x30, 12, 2, 1, request[4], 0x61, 7, 0x0a, 1, result, 4, 0, 4, 0})
			}
			line.Close()
		}
	}()
	signsIn := func(user string) bool {
		c := &browser{t: t, box: s.town}
		return c.do("POST", "/session", api.Credentials{Username: user, Password: "of-the-directory"}, nil).Code == http.StatusOK
	}
	s.do(s.county, "putSignInWays", object{"directory": "ldap://" + directory.Addr().String(), "entry": "uid={name},dc=zhuji"})
	s.offer("SignIn")
	s.awaitApplies("SignIn", true)
	if !signsIn("duty01") || signsIn("xitong") {
		t.Error("the county's directory must open the township's staff accounts, and no administrator's")
	}
	s.do(s.town, "switchCountySignIn", object{"on": false})
	if signsIn("duty01") {
		t.Error("the county's directory still opens an account")
	}

	clock, err := net.ListenPacket("udp", "127.0.0.1:0")
	succeed(t, err)
	defer clock.Close()
	go func() { // It answers that the time is the asker's own.
		question := make([]byte, 48)
		for _, from, err := clock.ReadFrom(question); err == nil; _, from, err = clock.ReadFrom(question) {
			answer := append([]byte{4<<3 | 4, 2, 0, 0xEC}, make([]byte, 44)...)
			copy(answer[24:], question[40:])
			now := uint64(time.Now().Unix()+2208988800) << 32
			for _, at := range []int{16, 32, 40} {
				binary.BigEndian.PutUint64(answer[at:], now)
			}
			_, _ = clock.WriteTo(answer, from)
		}
	}()
	server := clock.LocalAddr().String()
	s.do(s.county, "setClock", api.ClockInput{Source: "ntp", Server: server})
	s.offer("Clock")
	s.awaitApplies("Clock", true)
	s.town.line.set(true)
	s.town.stop(t)
	s.town.start(t)
	s.town.runJobs(t, "clock.check")
	if now := s.town.Box.System.Upkeep.ClockState("en"); now.Server != server || now.Measured == nil {
		t.Errorf("restarted with its line cut: %+v", now)
	}
	s.do(s.town, "setClock", api.ClockInput{Source: "ntp", Server: server, Compared: true})
	if !s.state(s.town, "Clock").Applies {
		t.Error("comparing the clock ended the county's setting")
	}
	s.do(s.town, "setClock", api.ClockInput{Source: "own"})
	s.town.runJobs(t, settingJobs...)
	if now, state := s.town.Box.System.Upkeep.ClockState("en"), s.state(s.town, "Clock"); now.Source != "own" || state.Applies ||
		state.Follows {
		t.Errorf("with its own clock: %+v, %+v", now, state)
	}
}

// baseMap is a PMTiles file around the county with so many bytes of images.
func baseMap(images int) []byte {
	file := make([]byte, 127+images)
	copy(file, "PMTiles\x03")
	binary.LittleEndian.PutUint64(file[56:], 127)
	binary.LittleEndian.PutUint64(file[64:], uint64(images))
	file[99] = 2
	for i, degree := range []int32{119, 29, 121, 30} {
		binary.LittleEndian.PutUint32(file[102+4*i:], uint32(degree*1e7))
	}
	for i := 127; i < len(file); i++ {
		file[i] = byte(i % 251)
	}
	return file
}

//test:long
func TestCountyBaseMapAndWindow(t *testing.T) {
	t.Parallel()
	s := newSharing(t)
	shows := func(want []byte) bool {
		f, err := s.town.Box.Features.Wall.OpenBaseMap()
		succeed(t, err)
		defer f.Close()
		got, err := io.ReadAll(f)
		return err == nil && bytes.Equal(got, want)
	}
	own, countys := baseMap(50), baseMap(1<<20)
	succeed(t, second(s.town.Box.Features.Wall.SetBaseMap(s.admin[s.town], bytes.NewReader(own))))
	succeed(t, second(s.county.Box.Features.Wall.SetBaseMap(s.admin[s.county], bytes.NewReader(countys))))
	s.offer("BaseMap")
	s.town.runJobs(t, settingJobs...)
	if !shows(own) {
		t.Error("the county's map replaced the township's own unasked")
	}

	s.town.line.set(true)
	s.do(s.town, "switchCountyBaseMap", object{"on": true})
	s.await("the page does not say that it has not arrived", func() bool { return s.state(s.town, "BaseMap").Problem != "" })
	s.await("health does not say so", func() bool { return strings.Contains(troubleOf(t, s.town, townA, "county_wide").Text, "底图") })
	if !shows(own) {
		t.Error("the township has no map while it waits")
	}
	s.town.line.set(false)
	converge(t, time.Minute, s.county, s.town)
	countys = baseMap(1<<20 + 1) // A new revision is fetched without the pause after failures.
	succeed(t, second(s.county.Box.Features.Wall.SetBaseMap(s.admin[s.county], bytes.NewReader(countys))))
	s.await("the county's map does not arrive", func() bool { return shows(countys) })
	s.do(s.town, "switchCountyBaseMap", object{"on": false})
	if _, err := os.Stat(filepath.Join(s.town.dir, "wall", "county-basemap.pmtiles")); !shows(own) || err == nil {
		t.Error("the township's own map is not back, or the county's stays on the disk")
	}

	w := &publicWindow{dir: t.TempDir()}
	w.start(t)
	defer w.stop()
	w.connect(t, s.county)
	s.offer("Window")
	s.awaitApplies("Window", true)
	w.report(t, townA, "村口的路灯不亮")
	until(t, "the report does not reach the township", func() bool { return strings.Contains(strings.Join(s.town.events(t), ""), "路灯") })
	s.do(s.town, "endWindow", nil)
	s.town.runJobs(t, settingJobs...)
	if address, err := s.town.Box.Features.Citizens.WindowAddress(); err != nil || address != "" {
		t.Errorf("a window that the township ended is back: %q, %v", address, err)
	}
	s.do(s.town, "switchCountyWindow", object{"on": true})
	s.awaitApplies("Window", true)
	s.do(s.county, "switchCountyWindow", object{"on": false})
	s.awaitApplies("Window", false)
	if address, err := s.town.Box.Features.Citizens.WindowAddress(); err != nil || address != w.boxes {
		t.Errorf("withdrawing the offer disconnected the township: %q, %v", address, err)
	}
}
