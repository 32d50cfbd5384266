package control

import (
	"encoding/json"
	"io"

	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// supportBundle writes the bundle of the box that a Standing names, or of this one.
func (t tools) supportBundle(c *call, w io.Writer) error {
	if t.o.County == nil {
		return errNotRunning
	}
	var in Standing
	if err := json.Unmarshal(c.args, &in); err != nil {
		return err
	}
	_, bundle, err := t.o.County.SupportBundle(c.ctx, in.Box)
	if err := t.o.Box.Views.AuditCountyAction(policy.Caller{}, "support_bundle", in.Box, err); err != nil {
		return err
	}
	_, err = w.Write(bundle)
	return err
}
