package registers_test

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/feature/registers"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestRegisterExportIsMaskedAndAudited(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	shelter := b.MustCreate("duty", "shelter", "", map[string]any{"title": "枫源文化礼堂", "type": "hall", "room": int64(200),
		"village": fixture.Village, "contact": "张钥匙", "phone": "13800001234"})
	ids := []string{shelter.ID.String(), b.NewEvent("duty", "不是台账").ID.String()}
	file := apptest.Call[route.File](b, "grid", "exportRegister", "", registers.RegisterExportInput{Register: "shelter", IDs: ids})
	table, err := sheet.Read(bytes.NewReader(file.Body), int64(len(file.Body)), sheet.Options{})
	if err != nil {
		t.Fatal(err)
	}
	text := ""
	for row, err := range table.Rows() {
		if err != nil {
			t.Fatal(err)
		}
		text += fmt.Sprint(row.Cells)
	}
	for word, wanted := range map[string]bool{"枫源文化礼堂": true, "138****1234": true, "张**": true, "张钥匙": false, "不是台账": false} {
		if strings.Contains(text, word) != wanted {
			t.Errorf("%q should be there: %v, in %s", word, wanted, text)
		}
	}
	if log, err := b.Ledger.Storage.Audit.Read(audit.Filter{Action: "export"}); err != nil || len(log) != 1 || log[0].Details["rows"] != "1" {
		t.Errorf("the audit has %+v, %v", log, err)
	}
	err = b.Try("grid", "exportRegister", "", registers.RegisterExportInput{Register: "event", IDs: ids}, nil)
	if !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("matters are exported as a register: %v", err)
	}
}
