package matterlist

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// A list with full values is asked for by one person and agreed to by another. The request names its matters, so it
// cannot grow afterwards. It is stored encrypted in local.db.
var (
	bucketExports    = localdb.Filtered("export_requests", withoutApproval)
	bucketExportRows = localdb.Kept("export_request_rows") // kept apart, since every inbox reads the requests
)

const (
	exportWaits    = 7 * 24 * time.Hour // for its second person
	exportStaysFor = 24 * time.Hour     // once it is agreed to
	mostExports    = 3                  // for each person

	exportWaiting = "waiting"
	exportAgreed  = "agreed"
	exportRefused = "refused"
)

// FullExportInput asks for a list with full names, telephones, ID numbers and addresses.
type FullExportInput struct {
	List   ListExportInput `json:"list" required:"true"`
	Reason string          `json:"reason" required:"true" minLength:"1" maxLength:"200"`
	// Accusations includes those that the caller may read. Without it they are left out.
	Accusations bool `json:"accusations,omitempty"`
}

// FullExport is a request for such a list.
type FullExport struct {
	ID      string `json:"id"`
	State   string `json:"state" enum:"waiting,agreed,refused"`
	Mine    bool   `json:"mine"` // the caller asked for it; otherwise the caller decides on it
	Title   string `json:"title"`
	Reason  string `json:"reason"`
	AskedBy string `json:"asked_by"`
	AskedAt int64  `json:"asked_at"`
	Rows    int    `json:"rows"`
	Content string `json:"content"` // how many matters of each kind, in words
	// Accusations are the numbers of those that are included.
	Accusations []string `json:"accusations,omitempty"`
	// LeftOut counts the accusations that were left out. Only the person who asked is told.
	LeftOut   int    `json:"left_out,omitempty"`
	DecidedBy string `json:"decided_by,omitempty"`
	Until     int64  `json:"until"` // when the request ends
}

// FullExportDecision is the second person's answer.
type FullExportDecision struct {
	Agree bool `json:"agree" required:"true"`
}

// exportRequest is the stored form of a request.
type exportRequest struct {
	ID          envelope.RecordID   `json:"id"`
	State       string              `json:"state"`
	Tenant      string              `json:"tenant"`
	Title       string              `json:"title"`
	Reason      string              `json:"reason"`
	AskedBy     envelope.RecordID   `json:"asked_by"`
	AskedAt     int64               `json:"asked_at"`
	Kinds       map[string]int      `json:"kinds"`
	Accusations []envelope.RecordID `json:"accusations,omitempty"`
	LeftOut     int                 `json:"left_out,omitempty"`
	DecidedBy   envelope.RecordID   `json:"decided_by"`
	Until       int64               `json:"until"`
}

func (q *exportRequest) rows() (n int) {
	for _, count := range q.Kinds {
		n += count
	}
	return n
}

func (b *lists) registerFullExports(reg *app.Registry) {
	at := func(method, path, id, summary string) route.Route {
		return route.Route{Right: route.Matters, Method: method, Path: "/lists/full-exports" + path, ID: id, Summary: summary}
	}
	ask := at(route.Post, "", "askForFullExport", "Ask for a list with full values, which a second person has to agree to")
	ask.Status, ask.Repeat = http.StatusCreated, route.Answer
	decide := at(route.Post, "/:id/decision", "decideFullExport", "Agree to somebody else's request, or refuse it")
	decide.Status, decide.Repeat = http.StatusNoContent, route.Harmless
	end := at(route.Delete, "/:id", "endFullExport", "Withdraw one's own request, or say that it is no longer needed")
	end.Status, end.Repeat = http.StatusNoContent, route.Harmless
	file := at(route.Get, "/:id/file", "getFullExportFile", "The workbook, for the person who asked, within a day of the agreement; audited")
	file.Answers = route.MediaExcel
	reg.Routes(
		route.New(ask, b.askForExport),
		route.New(at(route.Get, "/:id", "getFullExport", "A request of one's own, or one to decide on"), route.About(b.showExport)),
		route.New(decide, route.About(b.decideExport)),
		route.New(end, route.About(b.endExport)),
		route.New(file, route.About(b.exportFile)),
	)
	reg.Inbox(view.InboxSource{ID: "exports", Who: route.Matters.Who, Read: b.exportInbox,
		Title: domain.Text{ZH: "导出申请", EN: "Requests for exports"}})
}

func (b *lists) askForExport(c *route.Call, in FullExportInput) (out FullExport, err error) {
	s, err := b.selection(c.Caller, in.List.Query.Filter)
	if err != nil {
		return out, err
	}
	q := &exportRequest{ID: matter.NewRecordID(), State: exportWaiting, Tenant: s.view.Policy.TenantOfCaller(c.Caller), Title: in.List.Title,
		Reason: strings.TrimSpace(in.Reason), AskedBy: c.Caller.User, AskedAt: s.view.Now, Until: s.view.Now + exportWaits.Milliseconds()}
	if q.Reason == "" {
		return out, errs.Wrong("reason", "required", "请写明用途", "Say what the export is for.")
	}
	ids, err := s.chooseForExport(c.Context, q, in)
	if err != nil {
		return out, err
	}
	if err := b.checkSecondPerson(s.view.Policy, q); err != nil {
		return out, err
	}
	b.exporting.Lock()
	defer b.exporting.Unlock()
	all, err := b.exportRequests(s.view.Now)
	if err != nil {
		return out, err
	}
	if len(slices.DeleteFunc(all, func(other *exportRequest) bool { return other.AskedBy != q.AskedBy })) >= mostExports {
		return out, errs.Wrong("list", "too_many", "每人最多同时有 3 份导出申请，请先在待办里撤回或结束一份",
			"One person can have three requests at once. End one in your inbox first.")
	}
	if err := b.putSealed(bucketExportRows, q.ID, ids); err != nil {
		return out, err
	}
	if err := b.changeExport(c, q, "export_asked"); err != nil {
		return out, err
	}
	return b.describeExport(s.view, q)
}

// decides reports whether an account may be the second person of a request. That is a leader of the same township
// or county. Accusations are known to their named readers alone, so with them it takes such a reader, and one of the two leads.
func (b *lists) decides(p *policy.Policy, user envelope.RecordID, q *exportRequest) (bool, error) {
	account, asker := p.Accounts[user], p.Accounts[q.AskedBy]
	if user == q.AskedBy || account == nil || !account.Active() || asker == nil || !asker.Active() {
		return false, nil
	}
	leader := domain.Grant{Role: domain.RoleLeader, Organisation: q.Tenant}
	if !account.Holds(leader) && (len(q.Accusations) == 0 || !asker.Holds(leader) || account.Tenant != asker.Tenant) {
		return false, nil
	}
	for _, id := range q.Accusations {
		_, _, err := b.app.Records.Visible(p, domain.Subject{User: user, Grants: account.Grants}, id)
		if errors.Is(err, errs.ErrNotFound) {
			return false, nil
		}
		if err != nil {
			return false, err
		}
	}
	return true, nil
}

// checkSecondPerson refuses a request that nobody could agree to.
func (b *lists) checkSecondPerson(p *policy.Policy, q *exportRequest) error {
	for id := range p.Accounts {
		if may, err := b.decides(p, id, q); may || err != nil {
			return err
		}
	}
	if len(q.Accusations) > 0 {
		return errs.Wrong("accusations", "no_second_person", "没有人能审批：另一人须是这些检举控告的知悉人，两人中须有一位领导",
			"Nobody can agree: the second person has to be a reader of these accusations, and one of you a leader.")
	}
	return errs.Wrong("list", "no_second_person", "没有另一位领导能审批。领导本人需要时，请同事申请，由领导审批",
		"There is no other leader to agree. A leader who needs the list has a colleague ask, and agrees to that.")
}

// exportFor finds a request for the person who made it, or for somebody who may decide on it.
func (b *lists) exportFor(v *view.Viewer, id envelope.RecordID) (*exportRequest, error) {
	q := &exportRequest{}
	if err := b.getSealed(bucketExports, id, q); err != nil || q.Until <= v.Now {
		return nil, cmp.Or(err, errs.ErrNotFound)
	}
	if q.AskedBy == v.Caller.User {
		return q, nil
	}
	if may, err := b.decides(v.Policy, v.Caller.User, q); !may {
		return nil, cmp.Or(err, errs.ErrNotFound)
	}
	return q, nil
}

func (b *lists) showExport(c *route.Call, id envelope.RecordID, _ route.None) (FullExport, error) {
	v := b.app.Views.For(c.Caller)
	q, err := b.exportFor(v, id)
	if err != nil {
		return FullExport{}, err
	}
	return b.describeExport(v, q)
}

func (b *lists) describeExport(v *view.Viewer, q *exportRequest) (FullExport, error) {
	out := FullExport{ID: q.ID.String(), State: q.State, Mine: q.AskedBy == v.Caller.User, Title: q.Title, Reason: q.Reason,
		AskedBy: v.AccountName(q.AskedBy.String()), AskedAt: q.AskedAt, Rows: q.rows(), Until: q.Until}
	if out.Mine {
		out.LeftOut = q.LeftOut
	}
	if q.State != exportWaiting {
		out.DecidedBy = v.AccountName(q.DecidedBy.String())
	}
	var kinds []string
	for _, kind := range v.Policy.MatterKinds() {
		if n := q.Kinds[kind]; n > 0 {
			kinds = append(kinds, fmt.Sprintf(v.Say("%s %d 件", "%s: %d"), v.KindTitle(kind), n))
		}
	}
	out.Content = strings.Join(kinds, v.Say("、", ", "))
	for _, id := range q.Accusations {
		r, err := b.app.Records.Record(id)
		if err != nil {
			return out, err
		}
		out.Accusations = append(out.Accusations, cmp.Or(r.Number, id.String()))
	}
	return out, nil
}

func (b *lists) decideExport(c *route.Call, id envelope.RecordID, in FullExportDecision) (none route.None, err error) {
	b.exporting.Lock()
	defer b.exporting.Unlock()
	v := b.app.Views.For(c.Caller)
	q, err := b.exportFor(v, id)
	if err != nil {
		return none, err
	}
	state, until := exportRefused, v.Now+exportWaits.Milliseconds()
	if in.Agree {
		state, until = exportAgreed, v.Now+exportStaysFor.Milliseconds()
	}
	switch {
	case q.AskedBy == c.Caller.User:
		return none, errs.Wrong("agree", "second_person", "这是您自己的申请，须由另一人审批", "This is your own request. Another person has to decide.")
	case q.State == state && q.DecidedBy == c.Caller.User:
		return none, nil
	case q.State != exportWaiting:
		return none, errs.Wrong("agree", "decided", "这份申请已经审批过了", "This request has been decided already.")
	}
	q.State, q.DecidedBy, q.Until = state, c.Caller.User, until
	return none, b.changeExport(c, q, "export_"+state)
}

func (b *lists) endExport(c *route.Call, id envelope.RecordID, _ route.None) (none route.None, err error) {
	b.exporting.Lock()
	defer b.exporting.Unlock()
	q, err := b.exportFor(b.app.Views.For(c.Caller), id)
	if err != nil || q.AskedBy != c.Caller.User {
		return none, cmp.Or(err, errs.ErrForbidden)
	}
	defer b.announceExports()
	return none, errors.Join(b.app.KV.Delete(bucketExports, id[:]), b.app.KV.Delete(bucketExportRows, id[:]))
}

// changeExport stores a request once the audit has its entry.
func (b *lists) changeExport(c *route.Call, q *exportRequest, action string) error {
	entry := exportAudit(c, action, q, q.rows(), len(q.Accusations))
	if c.Caller.User != q.AskedBy {
		entry.ObjectKind, entry.Object = records.KindAccount, q.AskedBy.String()
	}
	if err := b.app.Audit.AuditCaller(c.Caller, entry); err != nil {
		return err
	}
	defer b.announceExports()
	return b.putSealed(bucketExports, q.ID, q)
}

// announceExports has open pages read their inbox again, since no record has changed.
func (b *lists) announceExports() { b.app.Node.Publish([]ledger.Event{{Kind: records.KindCounty}}) }

func exportAudit(c *route.Call, action string, q *exportRequest, rows, accusations int) audit.Entry {
	details := map[string]string{"rows": strconv.Itoa(rows), "masked": "false", "reason": domain.MaskText(q.Reason)}
	if accusations > 0 {
		details["accusations"] = strconv.Itoa(accusations)
	}
	return audit.Entry{Action: action, Result: "ok", Address: c.Address(), Details: details}
}

// exportRequests returns those that have not ended, the oldest first.
func (b *lists) exportRequests(now int64) (all []*exportRequest, err error) {
	rows, err := b.app.KV.Scan(bucketExports, nil, math.MaxInt)
	if err != nil {
		return nil, err
	}
	for _, row := range rows {
		q := &exportRequest{}
		if err := b.openSealed(row.Value, row.Key, q); err != nil {
			return nil, err
		}
		if now < q.Until {
			all = append(all, q)
		}
	}
	slices.SortFunc(all, func(x, y *exportRequest) int { return cmp.Compare(x.AskedAt, y.AskedAt) })
	return all, nil
}

const exportsPurpose = "export requests"

func (b *lists) exportsKey() seal.Key { return b.app.Node.DeriveKey(exportsPurpose) }

func (b *lists) putSealed(bucket localdb.Bucket, id envelope.RecordID, value any) error {
	body, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return diskspace.AsFull(b.app.KV.Put(bucket, id[:], seal.Seal(b.exportsKey(), body, id[:]), time.Now().Add(exportWaits+exportStaysFor)))
}

func (b *lists) getSealed(bucket localdb.Bucket, id envelope.RecordID, into any) error {
	sealed, found, err := b.app.KV.Get(bucket, id[:])
	if err != nil || !found {
		return cmp.Or(err, errs.ErrNotFound)
	}
	return b.openSealed(sealed, id[:], into)
}

func (b *lists) openSealed(sealed, key []byte, into any) error {
	body, err := seal.Open(b.exportsKey(), sealed, key)
	if err != nil {
		return err
	}
	return json.Unmarshal(body, into)
}

// withoutApproval gives a backup an agreed request as a waiting one, because it may be used or ended before a restore.
// A row that cannot be read is left out, since it might hold an approval.
func withoutApproval(row store.LocalRow, derive func(string) seal.Key) ([]byte, bool) {
	var q exportRequest
	key := derive(exportsPurpose)
	body, err := seal.Open(key, row.Value, row.Key)
	if err != nil || json.Unmarshal(body, &q) != nil {
		return nil, false
	}
	if q.State == exportAgreed {
		q.State, q.DecidedBy = exportWaiting, envelope.RecordID{}
	}
	body, err = json.Marshal(&q)
	return seal.Seal(key, body, row.Key), err == nil
}
