package calendar_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// TestCalendarFiles: names of holidays as Notepad saves them; a year that is
// not published yet is refused, so that its deadlines stay marked.
func TestCalendarFiles(t *testing.T) {
	t.Parallel()
	b, ctx := apptest.New(t), context.Background()
	c := b.Admin(domain.RoleSystemAdmin)
	file := `{"year":2027,"papers":["国办发明电〔2026〕1号"],"days":[{"name":"元旦","date":"2027-01-01","isOffDay":true}]}`
	ansi, err := simplifiedchinese.GBK.NewEncoder().String(file)
	if err != nil {
		t.Fatal(err)
	}
	var refused *errs.InputError
	if err := b.ImportCalendar(ctx, c, []byte(`{"year":2027,"papers":[],"days":[]}`)); !errors.As(err, &refused) ||
		refused.Fields[0].Code != "empty_year" {
		t.Errorf("an empty year: %v", err)
	}
	if err := b.ImportCalendar(ctx, c, []byte(ansi)); err != nil {
		t.Fatal(err)
	}
	year := b.Ledger.Policy.Load().Years[2027]
	if !strings.Contains(strings.Join(year.Lines(), " "), "元旦") {
		t.Errorf("%v", year)
	}
}
