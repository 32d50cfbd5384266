package integration

import (
	"encoding/json"
	"reflect"
	"testing"
)

// TestStoredSample: settings as they stand in journals keep every name, and a key and a
// ticket keep their records.
func TestStoredSample(t *testing.T) {
	const stored = `{"name":"12345","may":["tickets"],"until":"2027-12-26","pace":600,"from":["10.1.0.0/16"],"source":"hotline",` +
		`"columns_in":["GDBH=number"],"folder":"/srv/12345","sends":"answers","kinds":["event"],"columns_out":["DFNR=result"],` +
		`"address":"https://example.org/in","sets":["events"],"sip_listen":"10.1.0.9:5060","sip_account":"8009@10.1.0.2","sip_password":"s",` +
		`"sip_auth_name":"box"}`
	s := System{Tenant: "330681109"}
	if err := json.Unmarshal([]byte(stored), &s.SystemSettings); err != nil {
		t.Fatal(err)
	}
	if again, err := json.Marshal(s.SystemSettings); err != nil || string(again) != stored {
		t.Errorf("%s, %v", again, err)
	}
	if got := s.TicketID("sx 2026-1").String() + " " + hashOf("fq_00_A")[:16]; got != "A9SYmFiyRw43_zcwc0_hsQ 2c108283e1aff82b" {
		t.Error(got)
	}
}

func TestStoredSampleWithWaitingTexts(t *testing.T) {
	settings, err := readSettings(`{"name":"平台","may":[],"until":"2027-12-26","pace":600,"sends":"reported","texts_wait":true}`)
	if err != nil || settings.Pace != 600 || settings.Sends != SendsReported {
		t.Errorf("%+v, %v", settings, err)
	}
}

// TestStoredSampleOfAMapping: the lines of newer_columns_in belong to the mapping too.
func TestStoredSampleOfAMapping(t *testing.T) {
	const stored = `{"name":"12345","may":["tickets"],"until":"2027-12-26","pace":600,"columns_in":["GDBH=number"],"noted_in":["ZXGH"],` +
		`"words_in":["urgency:2=urgent"],"newer_columns_in":["ZT=state"]}`
	settings := SystemSettings{Name: "12345", May: []string{Tickets}, Until: "2027-12-26", Pace: 600,
		ColumnsIn: []string{"GDBH=number", "ZT=state"}, NotedIn: []string{"ZXGH"}, WordsIn: []string{"urgency:2=urgent"}}
	if got, err := readSettings(stored); err != nil || !reflect.DeepEqual(got, settings) {
		t.Errorf("%+v, %v", got, err)
	}
}
