package scans

import (
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/dossier"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/ocr"
	"github.com/fengqiao/fengqiao/node/internal/lib/scan"
)

// Dossiers are the scanned dossiers that wait at the caller's township.
type Dossiers struct {
	Items      []WaitingDossier `json:"items"`
	Types      []DossierChoice  `json:"types"`
	Committees []DossierChoice  `json:"committees"`
	CanRead    bool             `json:"can_read"` // False in a build without the weights, which reads only text layers.
	// Sharing says what the county will get of these cases, while its archive is open.
	Sharing string `json:"sharing,omitempty"`
}

// DossierChoice is a type of dispute or a committee.
type DossierChoice struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

// WaitingDossier holds what a person entered, or else what the box proposes.
type WaitingDossier struct {
	ID       string          `json:"id"`
	Name     string          `json:"name"`
	State    string          `json:"state" enum:"unread,read,confirmed,importing"`
	Files    int             `json:"files"`
	Pages    int             `json:"pages"` // A file that was not read counts as one page.
	Values   DossierValues   `json:"values"`
	Sources  []DossierSource `json:"sources"`
	Troubles []string        `json:"troubles"`
}

// DossierValues are what a person confirms. Type and committee are required.
type DossierValues struct {
	Number      string `json:"number" maxLength:"60"`
	Applicants  string `json:"applicants" maxLength:"1000"` // names, parted by 、 or commas
	Respondents string `json:"respondents" maxLength:"1000"`
	Date        string `json:"date" maxLength:"30"` // of acceptance, such as 2019-03-05
	Type        string `json:"type" maxLength:"10"`
	Committee   string `json:"committee" maxLength:"64"`
}

// DossierSource says where a proposed value was found, and why it is doubtful.
type DossierSource struct {
	Field string `json:"field"`
	Page  int    `json:"page"` // 0 for the file's name
	Doubt string `json:"doubt,omitempty" enum:"unclear,differs,guessed,other_day,file_name"`
}

// DossierIDs name waiting dossiers.
type DossierIDs struct {
	IDs []string `json:"ids" maxItems:"2000"`
}

var caseBringers = route.Right{Permission: "import_dossiers", Who: []string{
	domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleJusticeOfficer,
}}

func (d *dossiers) routes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: caseBringers, Method: route.Get, Path: "/waiting-dossiers", ID: "listWaitingDossiers",
			Summary: "The scanned dossiers that wait to be confirmed and imported"}, d.list),
		route.New(route.Route{Right: caseBringers, Method: route.Put, Path: "/waiting-dossiers", ID: "addWaitingDossiers",
			Repeat: route.Harmless, Accepts: "multipart/form-data", Limit: maxUnpacked,
			Summary: "Add a folder of scans: one part for each file or ZIP, with its path as the file name"}, d.add),
		route.New(route.Route{Right: caseBringers, Method: route.Put, Path: "/waiting-dossiers/:id", ID: "confirmWaitingDossier",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Confirm or correct what was proposed"}, d.confirm),
		route.New(route.Route{Right: caseBringers, Method: route.Get, Path: "/waiting-dossiers/:id/picture", ID: "getWaitingDossierPage",
			Answers: "image/jpeg", Query: []route.Param{{Name: "page", Kind: route.Whole, Max: 100_000}},
			Summary: "A page of a waiting dossier; the first is 1"}, d.picture),
		route.New(route.Route{Right: caseBringers, Method: route.Post, Path: "/waiting-dossiers/commit", ID: "commitWaitingDossiers",
			Repeat: route.Harmless, Summary: "Import the confirmed dossiers as one import; a long one answers while it runs"}, d.bring),
		route.New(route.Route{Right: caseBringers, Method: route.Post, Path: "/waiting-dossiers/discard", ID: "discardWaitingDossiers",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Remove waiting dossiers and their scans"}, d.discard),
	}
}

func (d *dossiers) list(c *route.Call, _ route.None) (Dossiers, error) {
	tenant, err := d.app.Imports.Tenant(c.Caller, records.KindMediation)
	if err != nil {
		return Dossiers{}, err
	}
	out := Dossiers{Items: []WaitingDossier{}, Committees: d.committees(tenant), CanRead: ocr.Available()}
	if out.Sharing, err = view.SharingNotice(d.app.Views.For(c.Caller)); err != nil {
		return Dossiers{}, err
	}
	for _, code := range d.types() {
		out.Types = append(out.Types, DossierChoice{code.Code, domain.Text{ZH: code.ZH, EN: code.EN}.In(c.Caller.Lang)})
	}
	d.mu.Lock() // A dossier leaves the list only when its files are gone too.
	defer d.mu.Unlock()
	rows, err := d.rows(tenant + "/")
	for _, w := range rows {
		out.Items = append(out.Items, w.view(c.Caller.Lang, out.Committees))
	}
	return out, err
}

func (d *dossiers) types() (codes []domain.Code) {
	if table, known := d.app.Node.Catalog().Table(matter.TableMOJ); known {
		for _, r := range table.Rows() {
			codes = append(codes, r.Code)
		}
	}
	return codes
}

func (d *dossiers) committees(tenant string) []DossierChoice {
	p, out := d.app.Node.Policy(), []DossierChoice{}
	for _, code := range p.Within(tenant) {
		if o := p.ByCode[code]; o != nil && o.Level == domain.LevelCommittee && !o.Closed && p.TenantOf(code) == tenant {
			out = append(out, DossierChoice{code, o.Name})
		}
	}
	return out
}

func (w *waitingDossier) view(lang string, committees []DossierChoice) WaitingDossier {
	out := WaitingDossier{ID: w.ID, Name: w.Name, State: "unread", Files: len(w.Files), Pages: w.pages(),
		Sources: []DossierSource{}, Troubles: []string{}}
	switch {
	case w.Import != "":
		out.State = "importing"
	case w.Confirmed:
		out.State = "confirmed"
	case w.Read:
		out.State = "read"
	}
	if w.Refusal != "" {
		out.Troubles = append(out.Troubles, w.Refusal)
	}
	for _, trouble := range w.Troubles {
		out.Troubles = append(out.Troubles, trouble.In(lang))
	}
	if len(w.LeftOut) > 0 {
		out.Troubles = append(out.Troubles, domain.Text{ZH: "文件夹里的这些文件不会导入：" + strings.Join(w.LeftOut, "、"),
			EN: "These files of its folder will not be imported: " + strings.Join(w.LeftOut, ", ")}.In(lang))
	}
	if w.Values != nil {
		out.Values = *w.Values
		return out
	}
	propose := func(field string, v dossier.Value) string {
		if v.Text != "" {
			out.Sources = append(out.Sources, DossierSource{field, v.Page, string(v.Doubt)})
		}
		return v.Text
	}
	p := w.Proposal
	out.Values = DossierValues{Number: propose("number", p.Number), Applicants: propose("applicants", p.Applicants),
		Respondents: propose("respondents", p.Respondents), Date: propose("date", p.Date), Type: propose("type", p.Type),
		Committee: propose("committee", committeeOf(p.Committee, committees))}
	return out
}

// committeeOf returns the committee that a page names, perhaps with its county before it. Otherwise it returns the only one that
// there is, which is doubtful if the page names another.
func committeeOf(printed dossier.Value, committees []DossierChoice) dossier.Value {
	var best DossierChoice
	for _, c := range committees {
		if strings.HasSuffix(printed.Text, c.Name) && len(c.Name) > len(best.Name) {
			best = c
		}
	}
	if best.Code == "" && len(committees) == 1 {
		if best = committees[0]; printed.Text != "" {
			printed.Doubt = dossier.Guessed
		}
	}
	printed.Text = best.Code
	return printed
}

func (d *dossiers) picture(c *route.Call, _ route.None) (route.File, error) {
	tenant, err := d.app.Imports.Tenant(c.Caller, records.KindMediation)
	if err != nil {
		return route.File{}, err
	}
	w, err := d.row(tenant, c.Param("id"))
	if err != nil {
		return route.File{}, err
	}
	f, index, found := w.page(max(int(c.Whole("page")), 1))
	if !found {
		return route.File{}, errs.ErrNotFound
	}
	data, err := d.open(f, "")
	if err != nil {
		return route.File{}, err
	}
	turn := 0
	if index < len(f.Turns) {
		turn = f.Turns[index]
	}
	picture, err := scan.Show(c.Context, f.Media, data, index, turn)
	if problem := scan.Problem(""); errors.As(err, &problem) {
		return route.File{}, errs.Wrong("page", "no_picture", problem.Text().ZH, problem.Text().EN)
	}
	if err != nil {
		return route.File{}, err
	}
	return route.File{Body: picture}, d.app.Audit.AuditCaller(c.Caller,
		audit.Entry{Action: "import_view", ObjectKind: records.KindMediation, Result: "ok", Details: map[string]string{"sha256": w.Hash}})
}

func (d *dossiers) discard(c *route.Call, in DossierIDs) (route.None, error) {
	tenant, err := d.app.Imports.Tenant(c.Caller, records.KindMediation)
	if err != nil {
		return route.None{}, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	rows, err := d.rows(tenant + "/")
	rows = slices.DeleteFunc(rows, func(w *waitingDossier) bool { return !slices.Contains(in.IDs, w.ID) })
	if err != nil || len(rows) == 0 {
		return route.None{}, err
	}
	if slices.ContainsFunc(rows, func(w *waitingDossier) bool { return w.Import != "" }) {
		return route.None{}, errs.ErrState
	}
	if err := d.remove(rows); err != nil {
		return route.None{}, err
	}
	entry := audit.Entry{Action: "import_discard", ObjectKind: records.KindMediation, Result: "ok",
		Details: map[string]string{"rows": strconv.Itoa(len(rows))}}
	return route.None{}, d.app.Audit.AuditCaller(c.Caller, entry)
}
