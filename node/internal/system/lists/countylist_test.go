package lists

import (
	"encoding/json"
	"reflect"
	"testing"
)

func TestStoredSampleOfAListedVillage(t *testing.T) {
	const stored = `{"code":"330681109201","name":"先进村","parent":"330681109","abbr":"先","lng":120400000,"lat":29800000,` +
		`"aliases":["孝义村"],"changed":1798400000000}`
	var village listedVillage
	if err := json.Unmarshal([]byte(stored), &village); err != nil {
		t.Fatal(err)
	}
	want := Division{
		Code: "330681109201", Name: "先进村", Level: "village", Parent: "330681109", Abbr: "先", Lng: 120400000, Lat: 29800000,
		Aliases: []string{"孝义村"},
	}
	if !reflect.DeepEqual(village.division(), want) || village.Changed != 1798400000000 {
		t.Errorf("%+v", village)
	}
	if key := listedKey(want.Parent, want.Code); key != "listed/330681109/330681109201" {
		t.Errorf("the key is %s", key)
	}
}
