package upkeep

import (
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

const mostExported = 50_000

var errExportTooLong = errs.Wrong("query", "too_many", "一次最多导出 50,000 条，请按日期或操作人分批导出",
	"At most 50,000 entries can be exported at once. Narrow them by day or person.")

// AuditExport asks for all entries that a query selects, whatever its cursor is.
type AuditExport struct {
	Query AuditQuery `json:"query"`
	// Writes asks for the entries of listWrites, which are of this box only.
	Writes bool `json:"writes,omitempty"`
}

var auditColumns = []domain.Text{
	{ZH: "序号", EN: "No."}, {ZH: "时间", EN: "Time"}, {ZH: "操作人", EN: "Person"}, {ZH: "角色", EN: "Role"},
	{ZH: "单位", EN: "Organisation"}, {ZH: "做了什么", EN: "What was done"}, {ZH: "原因", EN: "Reason"},
	{ZH: "结果", EN: "Result"}, {ZH: "来源地址", EN: "Address"},
}

// auditRows collects the rows of a workbook, up to the limit.
type auditRows [][]sheet.Cell

func (rows *auditRows) add(e api.AuditEntry) error {
	if len(*rows) == mostExported {
		return errExportTooLong
	}
	at := ""
	if e.At != 0 {
		at = time.UnixMilli(e.At).In(records.Local).Format(time.DateTime)
	}
	*rows = append(*rows, []sheet.Cell{{Text: strconv.FormatUint(e.Seq, 10)}, {Text: at}, {Text: e.ActorName}, {Text: e.Role},
		{Text: e.OrganisationName}, {Text: e.Sentence}, {Text: e.Reason}, {Text: e.ResultTitle}, {Text: e.Address}})
	return nil
}

func (b *Upkeep) exportAudit(c *route.Call, in AuditExport) (route.File, error) {
	if in.Writes && (in.Query.Box != "" || in.Query.Sought != "") {
		return route.File{}, errs.Wrong("writes", "own_box_only", "办理记录只能导出本机的，也不能按检索内容筛选",
			"Writes are those of this box, and cannot be selected by what was searched for.")
	}
	log, f, err := b.selectAudit(c, in.Query)
	if err != nil {
		return route.File{}, err
	}
	v := b.Views.For(c.Caller)
	var rows auditRows
	if in.Writes {
		err = b.addWrites(c.Context, v, f, &rows)
	} else {
		err = addEntries(c.Context, v, log, f, &rows)
	}
	if err != nil {
		return route.File{}, err
	}
	of := b.organisationOf(in.Query.Box)
	file, err := v.Workbook(v.Policy.Name(of)+v.Say("审计日志", " audit log"), "", auditColumns, rows)
	if err != nil {
		return route.File{}, err
	}
	return file, b.Ledger.AuditCaller(c.Caller, audit.Entry{Action: "export", Object: of, Result: "ok", Address: c.Address(),
		Details: map[string]string{"paper": "audit", "rows": strconv.Itoa(len(rows))}})
}

func addEntries(ctx context.Context, v *view.Viewer, log *audit.Log, f audit.Filter, rows *auditRows) error {
	return log.Each(ctx, f, func(e audit.Entry) error {
		item, err := describeEntry(v, e)
		if err != nil {
			return err
		}
		return rows.add(item)
	})
}

// addWrites goes back through the journal to its beginning, since a wrong clock may have dated any operation.
func (b *Upkeep) addWrites(ctx context.Context, v *view.Viewer, f audit.Filter, rows *auditRows) error {
	for cursor := ""; ; {
		page, err := b.writes(ctx, v.Caller, f, cursor)
		if err != nil {
			return err
		}
		for _, item := range page.Items {
			if err := rows.add(item); err != nil {
				return err
			}
		}
		if cursor = page.Next; cursor == "" {
			slices.Reverse(*rows)
			return nil
		}
	}
}
