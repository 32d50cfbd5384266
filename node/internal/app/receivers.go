package app

import (
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Receivers declares to whom a feature gives a tenant's personal data, for the register of processing.
func (r *Registry) Receivers(list func(tenant string) ([]view.Receiver, error)) {
	hooks := &r.open().ViewHooks
	hooks.Receivers = append(hooks.Receivers, list)
}

// Receivers returns everybody who was declared to get a tenant's personal data.
func (v Views) Receivers(tenant string) (all []view.Receiver, err error) {
	for _, list := range v.core.ViewHooks.Receivers {
		some, err := list(tenant)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	return all, nil
}
