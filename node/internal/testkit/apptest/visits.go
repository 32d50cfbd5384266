package apptest

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
)

// Visit is a custom entry that no release knows.
type Visit struct {
	Urgency string `json:"urgency"`
	People  int64  `json:"people,omitzero"`
	Unit    string `json:"unit"`
	Said    string `json:"said"`
	Witness string `json:"witness"`
}

// DeclareVisits makes a box know Visit until it stops, as a later release would. No request may be running.
func (b *Box) DeclareVisits() app.EntryType[Visit] {
	return app.DeclareEntry[Visit](app.NewRegistry(b.Views), "test.visit", domain.Text{ZH: "走访", EN: "Visit"},
		domain.Field{Key: "urgency", Title: domain.Text{ZH: "紧急程度", EN: "Urgency"}, Type: domain.TypeCode, Table: "urgency"},
		domain.Field{Key: "people", Title: domain.Text{ZH: "人数", EN: "People"}, Type: domain.TypeInt, Max: 99},
		domain.Field{Key: "unit", Title: domain.Text{ZH: "单位", EN: "Unit"}, Type: domain.TypeOrg},
		domain.Field{Key: "said", Title: domain.Text{ZH: "情况", EN: "What was said"}, Type: domain.TypeText},
		domain.Field{Key: "witness", Title: domain.Text{ZH: "见证人", EN: "Witness"}, Type: domain.TypeText,
			Sensitivity: domain.SenseIdentity, Mask: domain.MaskName})
}
