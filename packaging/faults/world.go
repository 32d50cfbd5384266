//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/harness"
	"github.com/fengqiao/fengqiao/packaging/lossyfs"
)

const (
	countyCode = "330681"
	password   = "correct-horse-9"
	officer    = "duty01"
	leaver     = "duty02" // whose account ends
	countyPort = ":7946"
)

// division is a township of the county under test, counted from zero.
func division(i int) service.Division {
	return service.Division{
		Code:   fmt.Sprint(countyCode, 101+i),
		Name:   fmt.Sprint("镇", i),
		Level:  domain.LevelTownship,
		Parent: countyCode,
		Abbr:   string(rune('甲' + i)),
	}
}

// world is a county under test; the county's own box is the first.
type world struct {
	ctx      context.Context
	scenario scenario
	dir      string
	newer    string // binary of a later release
	level    uint16 // of the rules with which the county begins
	code     string // recovers the county
	fabric   *fabric
	boxes    []*box
	chance   *rand.Rand
	writers  *writers
	errands  *errands
	figures  map[string]float64

	mu     sync.Mutex
	broken error // of the harness itself
}

func (w *world) county() *box  { return w.boxes[0] }
func (w *world) towns() []*box { return w.boxes[1:] }

// newWorld makes the county that a scenario harms.
func newWorld(ctx context.Context, o options, s scenario) (*world, error) {
	dir, err := filepath.Abs(o.dir)
	if err == nil {
		err = os.MkdirAll(dir, 0o700)
	}
	if err != nil {
		return nil, err
	}
	w := &world{
		ctx:      ctx,
		scenario: s,
		newer:    o.newer,
		level:    uint16(o.level),
		chance:   rand.New(rand.NewPCG(o.seed, 0)),
		writers:  newWriters(),
		errands:  newErrands(),
		figures:  map[string]float64{},
	}
	w.writers.anew = s.falls
	if w.dir, err = os.MkdirTemp(dir, "county-"); err != nil {
		return nil, err
	}
	if w.fabric, err = newFabric(s.boxes, o.seed); err != nil {
		return nil, err
	}
	for i, port := range w.fabric.ports {
		organisation := countyCode
		if i > 0 {
			organisation = division(i - 1).Code
		}
		b := &box{
			writers:      w.writers,
			organisation: organisation,
			dir:          filepath.Join(w.dir, organisation),
			log:          filepath.Join(w.dir, organisation+".log"),
			binary:       o.binary,
			port:         port,
		}
		w.boxes = append(w.boxes, b)
	}
	if err := w.eachBox(func(b *box) error { return w.open(b, s) }); err != nil {
		return nil, errors.Join(err, w.close())
	}
	if err := w.federate(w.towns()[:len(w.towns())-s.alone]); err != nil {
		return nil, errors.Join(err, w.close())
	}
	return w, nil
}

// eachBox does something for all boxes, for as many at a time as there are processors. None is begun after a failure.
func (w *world) eachBox(do func(*box) error) error {
	failed, free := make([]error, len(w.boxes)), make(chan bool, runtime.NumCPU())
	for range cap(free) {
		free <- true
	}
	var work sync.WaitGroup
	for i := 0; i < len(w.boxes) && <-free; i++ {
		work.Go(func() {
			failed[i] = do(w.boxes[i])
			free <- failed[i] == nil
		})
	}
	work.Wait()
	return errors.Join(failed...)
}

func (w *world) open(b *box, s scenario) (err error) {
	if s.released {
		return w.openReleased(b)
	}
	if s.clocks {
		b.skew = &skew{Speed: 1}
	}
	if s.disks {
		if err := os.Mkdir(b.dir, 0o700); err != nil {
			return err
		}
		if b.disk, err = lossyfs.Mount(b.dir, w.fail); err != nil {
			return err
		}
		b.dir = filepath.Join(b.dir, "box")
	}
	return errors.Join(w.settle(b, slices.Index(w.boxes, b) < s.boxes-s.alone), b.start())
}

// fail notes that the harness itself does not work.
func (w *world) fail(err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.broken = errors.Join(w.broken, err)
}

func (w *world) failed() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.broken
}

// settle sets a box up as the wizard does, and gives it officers. A township that is not joining yet has a calendar of its own.
func (w *world) settle(b *box, joining bool) (err error) {
	ctx, dir, organisation := w.ctx, b.dir, b.organisation
	if err := node.Init(dir); err != nil {
		return err
	}
	n, err := node.New(node.Options{Dir: dir})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, n.Close()) }()
	divisions := []service.Division{{Code: countyCode, Name: "诸暨市", Level: domain.LevelCounty}}
	for i := range w.scenario.boxes - 1 {
		divisions = append(divisions, division(i))
	}
	if _, err := n.Box.ImportDivisions(ctx, divisions); err != nil {
		return err
	}
	setup := setupOf(organisation, n.Box.SetupCode())
	setup.Joining, setup.OlderCounty = joining && b != w.county(), w.level < envelope.Level
	if err := harness.SetUp(ctx, n.Box, setup); err != nil {
		return err
	}
	role := officerRole(organisation)
	for _, name := range []string{officer, leaver} {
		r, _, err := n.Box.CreateAccount(
			ctx,
			n.Box.Technician(),
			service.NewAccount{
				Username: name,
				Name:     "值班员",
				Password: password,
				Grants:   []domain.Grant{{Role: role, Organisation: organisation}},
			},
		)
		if err == nil {
			err = harness.KeepPassword(ctx, n.Box, r.ID)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func officerRole(organisation string) string {
	if organisation == countyCode {
		return domain.RoleCountyOfficer
	}
	return domain.RoleDutyOfficer
}

// setupOf is what is typed into the wizard. Each administrator is named after the role.
func setupOf(organisation, code string) api.SetupInput {
	in := api.SetupInput{Code: code, Organisation: organisation, Name: organisation, TimeChecked: true, TimeSource: "own"}
	for _, role := range domain.AdminRoles() {
		in.Admins = append(in.Admins, api.SetupAdmin{Role: role, Username: role, Name: "管理员", Password: password})
	}
	return in
}

// federate makes the county and brings townships in.
func (w *world) federate(towns []*box) error {
	address := w.county().port.address.String() + countyPort
	printed, err := w.county().tool("county", "create", "--listen", address, "--address", address)
	if err != nil {
		return err
	}
	w.code = codeOf(string(printed))
	for _, b := range towns {
		if err := w.join(b); err != nil {
			return err
		}
	}
	if _, err := w.converge(time.Minute + time.Duration(len(towns))*10*time.Second); err != nil {
		return err
	}
	if err := w.raise(w.level); err != nil { // The last release begins an older county at the first level.
		return err
	}
	s, err := w.county().status()
	if err == nil && s.Level != w.level {
		err = fmt.Errorf("the county begins at rules level %d, not %d", s.Level, w.level)
	}
	return err
}

// raise brings the county to a level of the rules, unless it is there.
func (w *world) raise(level uint16) error {
	s, err := w.county().status()
	if err == nil && s.Level < level {
		_, err = w.county().tool("county", "level", strconv.Itoa(int(level)))
	}
	return err
}

func (w *world) token(b *box) (token string, err error) {
	out, err := w.county().tool("county", "token", "--for", b.organisation)
	for line := range strings.Lines(string(out)) {
		if line = strings.TrimSpace(line); len(line) > len(token) && !strings.Contains(line, " ") {
			token = line
		}
	}
	return token, err
}

func (w *world) join(b *box) error {
	token, err := w.token(b)
	if err != nil {
		return err
	}
	own := b.port.address.String() + countyPort
	_, err = b.tool("join", token, "--listen", own, "--address", own)
	return err
}

// vote lets the first townships vote beside the county's box.
func (w *world) vote(n int) error {
	for _, b := range w.towns()[:n] {
		if _, err := w.county().tool("county", "promote", b.organisation); err != nil {
			return err
		}
	}
	return nil
}

func (w *world) sleep(d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-w.ctx.Done():
		return w.ctx.Err()
	}
}

// leader asks a box who leads, nil when it knows nobody.
func (w *world) leader(asked *box) (*box, error) {
	s, err := asked.status()
	if err != nil {
		return nil, err
	}
	for _, b := range w.boxes {
		if b.organisation == s.Leads {
			return b, nil
		}
	}
	return nil, nil
}

// heal ends whatever harms the county.
func (w *world) heal() error {
	var all []error
	for _, b := range w.boxes {
		b.port.line(weather{})
		if b.cmd == nil {
			all = append(all, b.start())
		} else if _, err := b.revive(); err != nil {
			all = append(all, err)
		}
	}
	return errors.Join(all...)
}

// close ends what is left of a county.
func (w *world) close() error {
	w.writers.abandon() // or they write into the next county, which has the same addresses
	var all []error
	for _, b := range w.boxes {
		if b.cmd != nil {
			all = append(all, b.kill())
		}
	}
	for _, b := range w.boxes {
		if b.disk != nil {
			all = append(all, b.disk.Close())
		}
	}
	return errors.Join(append(all, w.failed(), w.fabric.close())...)
}

// awaitWriters lets every writer have its last answer. A box that ends itself meanwhile is started again.
func (w *world) awaitWriters() error {
	done := make(chan struct{})
	go func() {
		w.writers.finish()
		close(done)
	}()
	for {
		select {
		case <-done:
			return nil
		case <-time.After(time.Second):
			if err := w.revive(); err != nil {
				return err
			}
		}
	}
}

// finish is the checker that ends every scenario.
func (w *world) finish() error {
	if err := w.heal(); err != nil {
		return err
	}
	if err := w.awaitWriters(); err != nil {
		return err
	}
	w.repeatUnanswered()
	took, err := w.converge(convergeLimit + time.Duration(len(w.writers.acknowledged()))*time.Millisecond*10)
	w.figures["converged_s"] = took.Seconds()
	if err == nil && (w.scenario.again || w.scenario.renews) {
		err = w.rest()
	}
	w.count()
	if err = errors.Join(err, w.writers.failure()); err == nil {
		err = errors.Join(w.checkWords(), w.checkCounts())
	}
	if err != nil {
		return err
	}
	for _, b := range w.boxes {
		if b.fell > 0 && !w.scenario.falls {
			return fmt.Errorf("%s ended itself; see its log", b.organisation)
		}
		w.figures["ended_themselves"] += float64(b.fell)
		if err := b.stop(); err != nil {
			return err
		}
	}
	return w.check()
}

// count adds what writers saw to the figures.
func (w *world) count() {
	maps.Copy(w.figures, w.writers.figures())
	for _, b := range w.boxes {
		w.figures["line_bytes_"+b.organisation] = float64(b.port.up.carried() + b.port.down.carried())
	}
}
