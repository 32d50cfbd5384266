package catalog

import (
	_ "embed"
	"fmt"
	"sync"

	"github.com/goccy/go-yaml"
)

//go:embed plans.yaml
var planFile []byte

// Plan proposes what is done in an emergency, see plans.yaml. Its id is a code
// of the table incident_plan, or the name of a type that a tenant added.
type Plan struct {
	ID      string       `yaml:"id" json:"id"`
	Actions []PlanAction `yaml:"actions" json:"actions"`
	Own     bool         `yaml:"-" json:"own,omitempty"`    // the tenant put it in force itself,
	Record  string       `yaml:"-" json:"record,omitempty"` // by this record
}

// PlanAction is due Within minutes of the start where the response level is
// From or higher; 1 is the highest, 4 the lowest.
type PlanAction struct {
	Task   string `yaml:"task" json:"task"`
	Who    string `yaml:"who" json:"who"`
	Within int    `yaml:"within" json:"within"`
	From   int    `yaml:"from" json:"from"`
}

var plans = sync.OnceValues(func() ([]Plan, error) {
	var out []Plan
	if err := yaml.UnmarshalWithOptions(planFile, &out, yaml.Strict()); err != nil {
		return nil, fmt.Errorf("catalog: plans.yaml: %w", err)
	}
	return out, nil
})

// Plans lists the plans of the release. It fails only when the release itself
// is wrong, which its tests exclude.
func Plans() ([]Plan, error) { return plans() }
