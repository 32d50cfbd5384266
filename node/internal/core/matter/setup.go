package matter

import (
	"context"
	"crypto/subtle"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// OrganisationID is the record that an organisation of this code gets: another
// one where the first came with an import that was undone.
func (b *Matters) OrganisationID(code string) (envelope.RecordID, error) {
	for id := records.DivisionID(code); ; id = records.DivisionID(id.String()) {
		r, err := b.Ledger.Record(id)
		if errors.Is(err, errs.ErrNotFound) {
			return id, nil
		}
		if err != nil {
			return id, err
		}
		if counts, err := b.Ledger.InEffect(r); counts || err != nil {
			return id, err
		}
	}
}

const (
	SetupCodeLife  = 30 * time.Minute
	SetupCodeTries = 5
)

// Setup guards the founding of a box.
type Setup struct {
	Code  string
	Until time.Time
	tries int
}

// CheckSetupCode checks the one-time code that allows setting up a box, and counts a wrong try.
func (b *Matters) CheckSetupCode(code string) error {
	b.SetupMu.Lock()
	defer b.SetupMu.Unlock()
	s := &b.Setup
	if s.Code == "" || time.Now().After(s.Until) || s.tries >= SetupCodeTries {
		return errs.ErrSetupCode
	}
	if subtle.ConstantTimeCompare([]byte(strings.ToUpper(strings.TrimSpace(code))), []byte(s.Code)) != 1 {
		s.tries++
		return errs.ErrSetupCode
	}
	return nil
}

// Adopt writes a definition record: the kind's YAML as public lines.
func (b *Matters) Adopt(ctx context.Context, c policy.Caller, def *domain.Definition, yaml string) error {
	lines := strings.Split(strings.TrimRight(yaml, "\n"), "\n")
	_, err := b.CreateWith(ctx, c, policy.DefinitionID(catalog.Hash(def)), records.KindDefinition, "", Input{Fields: map[string]any{
		"kind": def.ID, "version": int64(def.Version), "lines": lines}}, nil)
	return err
}

// CheckDefinition reads a kind without keeping it.
func (b *Matters) CheckDefinition(yaml []byte) (*domain.Definition, error) {
	return catalog.Parse("kind.yaml", yaml)
}

// AdoptDefinition adds a kind, or a new version of one, for this box.
func (b *Matters) AdoptDefinition(ctx context.Context, c policy.Caller, yaml []byte) (*domain.Definition, error) {
	def, err := b.CheckDefinition(yaml)
	if err != nil {
		return nil, err
	}
	c = c.One()
	isDefinition := func(r *domain.Record) bool { return r.ID == policy.DefinitionID(catalog.Hash(def)) }
	if r, err := b.Ledger.FindRequest(c, isDefinition); r != nil || err != nil {
		return def, err
	}
	if cur, ok := b.Ledger.Policy.Load().Current[def.ID]; ok && cur.Version >= def.Version {
		return nil, &errs.InputError{Fields: []errs.FieldError{{Path: "version", Code: "old_version", Message: domain.Text{
			ZH: fmt.Sprintf("版本号应大于现用的 %d", cur.Version), EN: fmt.Sprintf("The version must be above %d, which is in use.", cur.Version)}}}}
	}
	if !b.Ledger.Policy.Load().HasLevel(def.Level) { // The fold stores a kind as text, and does not see its level.
		return nil, policy.ErrNewerRules()
	}
	return def, b.Adopt(ctx, c, def, string(yaml))
}

// Technician returns the caller that stands for root at the box's own terminal.
func (b *Matters) Technician() policy.Caller {
	grant := domain.Grant{Role: domain.RoleTechnician, Organisation: b.Ledger.ID.Organisation()}
	return policy.Caller{Subject: domain.Subject{Grants: []domain.Grant{grant}}}
}
