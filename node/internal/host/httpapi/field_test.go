package httpapi_test

import (
	"bytes"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/feature/fieldwork"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestField has one box for those who work on foot, and the wall that shows them.
func TestField(t *testing.T) {
	t.Parallel()
	onOneBox(t, []doorPart{
		{"along", doorway.along}, {"pairing", doorway.pairing}, {"outlook", doorway.outlook}, {"layouts", doorway.layoutsBack},
		{"gateway", doorway.gateway}, {"callout", doorway.callout}, {"tasks", doorway.calledToTasks}, {"room", doorway.room},
		{"many", doorway.manyCalledOut},
	})
}

// along: a phone that keeps a matter has not read it.
func (d doorway) along() {
	id := d.create(duty, "event", values{"title": "井盖", "type": "01", "place": "老街 3 号门口"})
	d.step(duty, id, "accept", service.Input{})
	d.step(duty, id, "dispatch", service.Input{Inputs: values{"to": village}, Wording: "老街 3 号门口的井盖"})
	var kept api.Record
	if d.clients[cadre].want(200, "GET", "/records/"+id+"/along", nil, &kept); kept.Title != "老街 3 号门口的井盖" ||
		d.record(duty, id).Dispatch.ReadAt != 0 {
		d.Errorf("%+v", d.record(duty, id).Dispatch)
	}
	if d.clients[leader].want(200, "GET", "/records/"+id+"/along", nil, &kept); !kept.Fields["place"].Masked {
		d.Error("who was not sent there gets the address")
	}
	if d.record(cadre, id); d.record(duty, id).Dispatch.ReadAt == 0 {
		d.Error("opening it is no reading")
	}
	for who, phone := range map[string]string{cadre: "13900000001", "cadre2": "13900000002", member: "13900000003"} {
		d.step(security, d.clients[who].user, "amend", service.Input{Fields: values{"phone": phone}})
	}
	if _, book := d.clients[member].do("GET", "/phonebook", nil); !bytes.Contains(book, []byte("13900000001")) ||
		bytes.Contains(book, []byte("13900000002")) {
		d.Errorf("%s", book)
	}
	var book fieldwork.Phonebook
	d.clients[member].want(200, "GET", "/phonebook", nil, &book)
	for _, line := range book.Items {
		if line.Organisation == "" || line.Initials == "" || (line.Level == "") == (line.Office == "") {
			d.Errorf("a line needs its organisation, its initials, and either a level or an office: %+v", line)
		}
	}
}
