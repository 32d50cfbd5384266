package joining

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	joinFile      = "joining.json" // Backups leave it out, so that no copy of the box joins in its place.
	joinRetryMost = 30 * time.Second
	// joinGivenUp is how long after its token expired a box that can work alone still says that it has not joined.
	joinGivenUp = 7 * 24 * time.Hour
)

// joinRequest is what a box keeps until it has joined.
type joinRequest struct {
	Token     string   `json:"token"`
	Listen    string   `json:"listen,omitempty"`
	Addresses []string `json:"addresses,omitempty"`
}

// loadJoin takes up a request from before a restart.
func (j *Joiner) loadJoin() error {
	raw, err := os.ReadFile(j.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	request := new(joinRequest)
	if err == nil && json.Unmarshal(raw, request) != nil {
		request = new(joinRequest) // Damage must not stop the box. The empty token is refused, and people are asked for another.
	}
	j.kept.Store(request)
	return err
}

// keepJoin stores a request, or with nil drops it.
func (j *Joiner) keepJoin(request *joinRequest) error {
	if request == nil {
		if err := os.Remove(j.path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	} else {
		raw, err := json.Marshal(request)
		if err != nil {
			return err
		}
		if err := disk.WriteFile(j.path, raw); err != nil {
			return err
		}
	}
	j.kept.Store(request)
	j.problem.Store(nil)
	select {
	case j.wake <- struct{}{}:
	default:
	}
	return nil
}

// SetUp founds the box. The wizard's token is stored first, so that no crash leaves a founded box without it.
func (j *Joiner) SetUp(ctx context.Context, in api.SetupInput) (api.Sheet, error) {
	if !j.box.Ledger.SetupNeeded() || in.Token == "" && j.kept.Load() == nil {
		return j.box.FoundFrom(ctx, in)
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if err := j.box.Matters.CheckSetupCode(in.Code); err != nil {
		return api.Sheet{}, err
	}
	var request *joinRequest
	if in.Token != "" {
		t, err := cluster.ParseToken(in.Token)
		if err != nil {
			return api.Sheet{}, words.Explain(err)
		}
		if t.Organisation != in.Organisation {
			return api.Sheet{}, words.OtherOrganisation(t, in.Organisation)
		}
		request, in.Joining = &joinRequest{Token: in.Token}, true
	}
	if err := j.keepJoin(request); err != nil {
		return api.Sheet{}, err
	}
	sheet, err := j.box.FoundFrom(ctx, in)
	if err != nil {
		return sheet, errors.Join(err, j.keepJoin(nil))
	}
	return sheet, nil
}

// joinFirst makes the first attempt of a standalone box. The request stays unless the county refuses it.
func (j *Joiner) joinFirst(ctx context.Context, request *joinRequest) error {
	if err := j.box.RefuseTrial(); err != nil {
		return err
	}
	if j.box.Ledger.Organisation() == "" {
		return errs.ErrNotSetUp
	}
	before := j.kept.Load()
	if err := j.keepJoin(request); err != nil {
		return err
	}
	err := j.tryJoin(ctx, request)
	var said *policy.CountyError
	switch {
	case !errors.As(err, &said):
		return err
	case isFinal(said.Code):
		return errors.Join(err, j.keepJoin(before))
	}
	return &policy.CountyError{Code: said.Code, Text: *j.problem.Load()}
}

// isFinal reports whether a refusal needs a person.
func isFinal(code string) bool {
	return strings.HasPrefix(code, "token_") || strings.HasPrefix(code, "refused_") ||
		slices.Contains([]string{"older_county", "other_county", "member_already", "county_full", "bad_address"}, code)
}

var (
	joinRetries = domain.Text{ZH: "本机已记下入网码，会自动重试", EN: "the box has kept the token and tries again by itself"}
	joinAnew    = domain.Text{
		ZH: "请系统管理员在“县级联网”页重新填入入网码",
		EN: "the system administrator must enter a token again on the page County",
	}
)

func (j *Joiner) tryJoin(ctx context.Context, request *joinRequest) error {
	t, err := cluster.ParseToken(request.Token)
	if err = words.Explain(err); err == nil {
		err = j.county.Enter(func(config cluster.Config) (*cluster.Member, error) {
			return cluster.Join(ctx, config, t, request.Listen, request.Addresses)
		})
	}
	if errors.Is(err, &policy.CountyError{Code: "token_organisation"}) {
		err = words.OtherOrganisation(t, j.box.Ledger.Organisation())
	}
	if err == nil {
		return j.keepJoin(nil)
	}
	problem := joinRetries
	switch said := new(policy.CountyError); {
	case !errors.As(err, &said): // Anybody may read the problem, so the error itself goes to the log.
		j.box.Ledger.Log.Warn("joining the county failed", "err", err)
	case isFinal(said.Code):
		problem = followedBy(said.Text, joinAnew)
	default:
		problem = followedBy(said.Text, joinRetries)
	}
	j.problem.Store(&problem)
	return err
}

// Run repeats a kept request until the box has joined.
func (j *Joiner) Run(ctx context.Context) {
	for pause := time.Second; ; pause = min(2*pause, joinRetryMost) {
		if err := j.retryJoin(ctx); err != nil {
			j.box.Ledger.Log.Error("the end of joining was not noted", "err", err)
		}
		select {
		case <-ctx.Done():
			return
		case <-j.wake:
			pause = time.Second
		case <-time.After(pause):
		}
	}
}

func (j *Joiner) retryJoin(ctx context.Context) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	request := j.kept.Load()
	switch {
	case request == nil || j.box.Ledger.SetupNeeded():
		return nil
	case !j.county.Standalone():
		return j.keepJoin(nil)
	case j.tryJoin(ctx, request) == nil:
		j.used = request.Token
		return j.box.Views.AuditCountyAction(policy.Caller{}, "county_join", "", nil)
	}
	own := j.box.Ledger.Organisation()
	worksAlone := !j.box.Ledger.InCounty() && j.box.Lookup.NameOf(own) != own // A box that was founded to join has no name yet.
	if t, err := cluster.ParseToken(request.Token); worksAlone && err == nil && time.Since(t.Expires) > joinGivenUp {
		return j.keepJoin(nil)
	}
	return nil
}

// State says that the box has begun to join and is no member yet. It is empty for any other box.
func (j *Joiner) State() domain.Text {
	kept := j.kept.Load() != nil
	if !j.county.Standalone() || !kept && !j.box.Ledger.InCounty() || j.box.RefuseTrial() != nil {
		return domain.Text{}
	}
	state := domain.Text{ZH: "加入县级联网还没有完成", EN: "Joining the county has not finished"}
	if problem := j.problem.Load(); problem != nil {
		state = followedBy(state, *problem)
	} else if !kept {
		state = followedBy(state, joinAnew)
	}
	return state
}

func followedBy(a, b domain.Text) domain.Text {
	return domain.Text{ZH: a.ZH + "；" + b.ZH, EN: a.EN + "; " + b.EN}
}
