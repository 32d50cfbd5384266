package archive

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	// mostWaiting limits the requests of one person that wait for an answer.
	mostWaiting = 20
	// mostScanBytes limits the attachments that go with one lent file. The reader is told how many stayed behind.
	mostScanBytes = 100 << 20
)

var (
	errNotOffered = conflict("not_offered", "这份卷宗现在不能调阅", "This file is not offered at present.")
	errAsked      = conflict("asked_already", "您已申请过这份卷宗，请在“调阅申请”里查看", "You have asked for this file already. See Requests for files.")
	errManyAsked  = conflict("too_many", "您已有 20 份申请在等待审批，请等有答复后再申请", "You have 20 requests waiting. Ask again when some are answered.")
	errDecided    = conflict("decided_already", "这份申请已经有人答复", "Somebody has answered this request already.")
)

func conflict(code, zh, en string) error {
	return &route.TurnedAway{Status: http.StatusConflict, Code: code, ZH: zh, EN: en}
}

// FileRequestInput asks for the file behind a digest.
type FileRequestInput struct {
	Digest  string `json:"digest" required:"true" maxLength:"80"`
	Purpose string `json:"purpose" required:"true" maxLength:"200"`
}

// FileDecision answers a request. A refusal needs a reason.
type FileDecision struct {
	Lend   bool   `json:"lend"`
	Reason string `json:"reason,omitempty" maxLength:"500"`
}

func required(path, text, zh, en string) error {
	var wrong errs.InputError
	if strings.TrimSpace(text) == "" {
		wrong.Add(path, "required", zh, en)
	}
	return wrong.OrNil()
}

func (b *Archive) ask(c *route.Call, in FileRequestInput) (out FileRequest, err error) {
	v := b.app.Views.For(c.Caller)
	file, err := b.offered(c.Caller, in.Digest)
	if err != nil {
		return out, err
	}
	if err := required("purpose", in.Purpose, "请写明用途", "Say what you need it for."); err != nil {
		return out, err
	}
	b.answering.Lock()
	defer b.answering.Unlock()
	if err := b.mayAskAgain(c.Caller, file, v.Now); err != nil {
		return out, err
	}
	office := c.Caller.Grants[slices.IndexFunc(c.Caller.Grants, func(g domain.Grant) bool { return slices.Contains(asks.Who, g.Role) })]
	fields := map[string]any{"title": in.Purpose, "reader": b.app.Directory.StaffName(c.Caller.User), "account": c.Caller.User.String(),
		"office": office.Organisation, "owner": file.Custodian}
	r, err := b.app.Commands.CreateWith(c.Context, b.app.Commands.OwnCaller(), matter.NewRecordID(), kindRequest, "",
		matter.Input{Fields: fields}, madeFrom(file.ID))
	if err != nil {
		return out, err
	}
	return b.logged(c, "archive_ask", r.ID)
}

// offered returns the case behind a digest that the caller reads.
func (b *Archive) offered(c policy.Caller, digestID string) (*domain.Record, error) {
	p := b.app.Node.Policy()
	id, err := envelope.ParseRecordID(digestID)
	if err != nil {
		return nil, errs.ErrNotFound
	}
	digest, _, err := b.app.Records.Visible(p, c.Subject, id)
	if err != nil || digest.Definition.ID != records.KindDigest {
		return nil, cmp.Or(err, errs.ErrNotFound)
	}
	open, err := b.ArchiveOpen(p)
	file, def, failed := b.caseOf(digest)
	if err = errors.Join(err, failed); err != nil {
		return nil, err
	}
	if !open || digest.State != stateShared || file == nil || !status.Filed(def, file) ||
		!slices.Contains(p.MemberTenants(), file.Custodian) {
		return nil, errNotOffered
	}
	return file, nil
}

func (b *Archive) mayAskAgain(c policy.Caller, file *domain.Record, now int64) error {
	earlier, err := b.requestsIn(listAskedBy, c.User.String())
	waiting := 0
	for _, q := range earlier {
		state := q.state(now)
		if q.file != nil && q.file.ID == file.ID && (state == requestWaits || state == requestLent) {
			return errAsked
		}
		if state == requestWaits {
			waiting++
		}
	}
	if waiting >= mostWaiting {
		return errManyAsked
	}
	return err
}

// sendRequest drafts the copy to the owner of the file, which is written together with a new request.
func sendRequest(c policy.Caller, d *matter.Draft, _ *domain.Record) ([]*matter.Draft, error) {
	if d.Def.ID != kindRequest || d.Step.Effect != domain.Create {
		return nil, nil
	}
	step, _ := d.Def.Step("send")
	to := matter.Values{Open: map[string]any{domain.InTargets: []string{records.Text(d.Values.Open["owner"])}}}
	return []*matter.Draft{{Caller: c, Def: d.Def, Ref: d.Ref, Step: step, Record: d.Record, Values: to}}, nil
}

// logged writes to this box's audit log what a person did with a request, and returns the request as it stands.
func (b *Archive) logged(c *route.Call, action string, id envelope.RecordID) (out FileRequest, err error) {
	q, err := b.request(id)
	if err != nil {
		return out, err
	}
	file, _ := records.Origin(q.Record)
	entry := audit.Entry{Action: action, ObjectKind: records.KindMediation, Object: file.String(), Result: "ok"}
	if err := b.app.Audit.AuditCaller(c.Caller, entry); err != nil {
		return out, err
	}
	return b.describe(b.app.Views.For(c.Caller), q)
}

func (b *Archive) decide(c *route.Call, id envelope.RecordID, in FileDecision) (out FileRequest, err error) {
	b.answering.Lock()
	defer b.answering.Unlock()
	q, err := b.request(id)
	if err != nil {
		return out, err
	}
	switch owner := q.Text("owner"); {
	case !answersFor(b.app.Views.For(c.Caller), owner) || owner != b.app.Node.Organisation():
		return out, errs.ErrNotFound
	case q.isOf(c.Caller):
		return out, errs.ErrForbidden
	case decision(q.Record) != nil:
		return out, errDecided
	}
	answer := matter.Input{Inputs: map[string]any{"decider": b.app.Directory.StaffName(c.Caller.User)}, Note: strings.TrimSpace(in.Reason)}
	step, action := stepRefuse, "archive_refuse"
	if in.Lend {
		step, action = stepLend, "archive_lend"
		answer.Inputs["copy"], answer.Inputs["contents"], err = b.copyFile(c, q)
	} else {
		err = required("reason", in.Reason, "不同意的，请写明理由", "Say why you refuse.")
	}
	if err == nil {
		_, err = b.app.Commands.Step(c.Context, b.app.Commands.OwnCaller(), id, step, "", answer)
	}
	if err != nil {
		return out, err
	}
	return b.logged(c, action, id)
}

// copyContents is the first thing that a reader gets of a copy. It is stored as one of the copy's attachments.
type copyContents struct {
	Sections map[string][]FileSection `json:"sections"` // by language
	Scans    []FileScan               `json:"scans"`
	Left     int                      `json:"left"`
}

// FileScan is an attachment of a lent file.
type FileScan struct {
	Hash string `json:"hash"`
	Name string `json:"name"`
	Size int64  `json:"size"`
}

// copyFile makes the copy of a case for the reader's township. It returns the copy's ID and the hash of its contents.
func (b *Archive) copyFile(c *route.Call, q request) (id, hash string, err error) {
	p, box := b.app.Node.Policy(), b.app.Commands.OwnCaller()
	if open, err := b.ArchiveOpen(p); err != nil || !open || !q.lendable() {
		return "", "", cmp.Or(err, errNotOffered)
	}
	if lookup.See(p, c.Caller.Subject, q.fileDef, q.file).Sight < domain.SightTeam {
		return "", "", errs.ErrForbidden
	}
	contents := copyContents{Sections: map[string][]FileSection{}, Scans: []FileScan{}}
	for _, lang := range []string{"zh", "en"} {
		decider := c.Caller
		decider.Lang = lang
		if contents.Sections[lang], err = transcribe(b.app.Views.For(decider), q.fileDef, q.file); err != nil {
			return "", "", err
		}
	}
	named := matter.Input{Fields: map[string]any{"title": cmp.Or(q.file.Number, q.fileDef.Title.ZH)}}
	made, err := b.app.Commands.CreateWith(c.Context, box, matter.NewRecordID(), kindCopy, "", named, madeFrom(q.file.ID))
	if err != nil {
		return "", "", err
	}
	if err := b.copyScans(c.Context, c.Caller, q.file, made.ID, &contents); err != nil {
		return "", "", err
	}
	if hash, err = b.app.Files.AttachJSON(c.Context, box, made.ID, "contents.json", contents); err != nil {
		return "", "", err
	}
	_, err = b.app.Commands.Step(c.Context, box, made.ID, "send", "", matter.Input{Inputs: map[string]any{"targets": []any{q.Custodian}}})
	return made.ID.String(), hash, err
}

// copyScans attaches a case's files to its copy as the decider would download them, without their metadata.
func (b *Archive) copyScans(ctx context.Context, c policy.Caller, file *domain.Record, to envelope.RecordID, contents *copyContents) error {
	room := int64(mostScanBytes)
	for _, f := range file.Files {
		if f.Size > room || !b.app.Files.Has(f) {
			contents.Left++
			continue
		}
		room -= f.Size
		scan, err := b.app.Files.Download(c, file.ID, f.Hash, false)
		if err != nil {
			return err
		}
		made, err := b.app.Files.Attach(ctx, b.app.Commands.OwnCaller(), to, files.Upload{Name: scan.Name, Media: scan.Media, Body: scan.Body})
		if err = errors.Join(err, scan.Body.Close()); err != nil {
			return err
		}
		for _, added := range made.Files {
			if !slices.ContainsFunc(contents.Scans, func(s FileScan) bool { return s.Hash == hashText(added) }) {
				contents.Scans = append(contents.Scans, FileScan{Hash: hashText(added), Name: scan.Name, Size: added.Size})
			}
		}
	}
	return nil
}
