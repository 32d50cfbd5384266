package lists

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"net/http"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const mediaExcel = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"

// bringers bring tables; each list asks for the role that makes its records.
var bringers = route.Right{Permission: "import", Who: []string{
	domain.RoleDutyOfficer,
	domain.RoleLeader,
	domain.RoleJusticeOfficer,
	domain.RolePetitionOfficer,
	domain.RoleCountyOfficer,
	domain.RoleSystemAdmin,
	domain.RoleSecurityAdmin,
}}

// divisionQuery says how a list of divisions is read: dry tells what it means
// and changes nothing, columns is a JSON object from heading or #place to field.
var divisionQuery = []route.Param{
	{Name: "name", Kind: route.Text, Max: 400},
	{Name: "dry", Kind: route.Boolean},
	{Name: "columns", Kind: route.Text, Max: 4000},
}

var gridQuery = []route.Param{
	{Name: "state", Kind: route.Text, Max: 16, Enum: []string{stateRight, stateDoubtful, stateWrong, stateLeftOut}},
	{Name: "offset", Kind: route.Whole, Max: 4 * maxImportRows},
	{Name: "limit", Kind: route.Whole, Max: mostInPage},
}

func (b *Lists) routes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: bringers, Method: route.Get, Path: "/imports", ID: "listImports",
			Summary: "What one may import, and the jobs of it"},
			func(c *route.Call, _ route.None) (api.ImportList, error) { return b.Imports(c.Caller) }),
		route.New(route.Route{Right: bringers, Method: route.Post, Path: "/imports", ID: "beginImport", Status: http.StatusCreated,
			Repeat: route.Answer, Accepts: "application/octet-stream", Limit: 32 << 20,
			Query:   []route.Param{{Name: "kind", Kind: route.Text, Max: 64}, {Name: "name", Kind: route.Text, Max: 400}},
			Summary: "Upload a table (CSV or XLSX) of one of the kinds that listImports names, or for reference a law (DOCX or text)"},
			func(c *route.Call, data []byte) (api.Import, error) {
				return b.BeginImport(c.Caller, c.Query("kind"), c.Query("name"), data)
			}),
		route.New(route.Route{Right: bringers, Method: route.Get, Path: "/imports/template", ID: "getImportTemplate",
			Answers: mediaExcel, Query: []route.Param{{Name: "kind", Kind: route.Text, Max: 64}},
			Summary: "An empty list with its headings, as a workbook"},
			b.template),
		route.New(route.Route{Right: bringers, Method: route.Get, Path: "/imports/:id", ID: "getImport",
			Summary: "One import; first passwords of people are given once"},
			func(c *route.Call, _ route.None) (api.Import, error) { return b.ImportJob(c.Caller, c.Param("id")) }),
		b.Views.Audited("import_mistakes",
			route.New(route.Route{Right: bringers, Method: route.Get, Path: "/imports/:id/mistakes", ID: "getImportMistakes",
				Answers: mediaExcel, Summary: "The table with its wrong cells marked, to be mended and brought again"},
				b.mistakes)),
		route.New(route.Route{Right: bringers, Method: route.Get, Path: "/imports/:id/rows", ID: "listImportRows", Query: gridQuery,
			Summary: "A page of the trial: the values that will be stored, the rows that need a look first"},
			func(c *route.Call, _ route.None) (api.ImportRows, error) {
				return b.ImportRows(c.Caller, c.Param("id"), c.Query("state"), int(c.Whole("offset")), int(c.Whole("limit")))
			}),
		route.New(route.Route{Right: bringers, Method: route.Put, Path: "/imports/:id/mapping", ID: "mapImport",
			Repeat: route.Harmless, Summary: "Set the columns, answer, correct or skip, and try every row"},
			func(c *route.Call, in api.MappingInput) (api.Import, error) {
				return b.CheckImport(c.Caller, c.Param("id"), in)
			}),
		route.New(route.Route{Right: bringers, Method: route.Put, Path: "/imports/:id/files", ID: "putImportFiles",
			Repeat: route.Harmless, Accepts: "application/zip", Limit: MaxBundle,
			Summary: "The attachments of the rows as one ZIP; tries every row again"},
			func(c *route.Call, body io.Reader) (any, error) { return b.PutBundle(c.Caller, c.Param("id"), body) }),
		route.New(route.Route{Right: bringers, Method: route.Post, Path: "/imports/:id/commit", ID: "commitImport",
			Query:  []route.Param{{Name: "trial", Kind: route.Whole, Max: 1 << 30}},
			Repeat: route.Harmless, Summary: "Bring the rows of the last trial, or none; a long job answers while it runs"},
			func(c *route.Call, _ route.None) (api.Import, error) {
				return b.commitTrial(c.Context, c.Caller, c.Param("id"), int(c.Whole("trial")))
			}),
		route.New(route.Route{Right: bringers, Method: route.Post, Path: "/imports/:id/undo", ID: "undoImport", Repeat: route.Answer,
			Summary: "Take an import back; rows worked on since stay and are listed"},
			func(c *route.Call, _ route.None) (api.Import, error) {
				return b.UndoImport(c.Context, c.Caller, c.Param("id"))
			}),
		route.New(route.Route{Right: bringers, Method: route.Get, Path: "/movein", ID: "getMoveIn",
			Summary: "The lists that are moving in together, with their totals"},
			func(c *route.Call, _ route.None) (api.MoveIn, error) { return b.MoveIn(c.Caller), nil }),
		route.New(route.Route{Right: bringers, Method: route.Post, Path: "/movein", ID: "addToMoveIn", Repeat: route.Harmless,
			Accepts: "application/octet-stream", Limit: MaxMoveIn, Query: []route.Param{{Name: "name", Kind: route.Text, Max: 400}},
			Summary: "Add a table, a workbook or a ZIP of them; one of the same name is replaced"},
			func(c *route.Call, data []byte) (api.MoveIn, error) {
				return b.AddToMove(c.Caller, c.Query("name"), data)
			}),
		route.New(route.Route{Right: bringers, Method: route.Post, Path: "/movein/check", ID: "checkMoveIn", Repeat: route.Harmless,
			Summary: "Try every list, each as if those before it stood; writes nothing"},
			func(c *route.Call, _ route.None) (api.MoveIn, error) { return b.CheckMove(c.Caller) }),
		route.New(route.Route{Right: bringers, Method: route.Put, Path: "/movein/:id", ID: "chooseMoveInList",
			Repeat: route.Harmless, Summary: "Say what list a table is, or leave it out"},
			func(c *route.Call, in api.MoveInKind) (api.MoveIn, error) {
				return b.ChooseList(c.Caller, c.Param("id"), in.Kind)
			}),
		route.New(route.Route{Right: bringers, Method: route.Post, Path: "/movein/commit", ID: "commitMoveIn",
			Repeat:  route.Harmless,
			Summary: "Bring the lists that the caller may, in order, each whole or not at all; answers while it runs"},
			func(c *route.Call, _ route.None) (api.MoveIn, error) { return b.BringMove(c.Caller) }),
		route.New(route.Route{Right: bringers, Method: route.Delete, Path: "/movein", ID: "forgetMoveIn",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Forget what was not brought"},
			func(c *route.Call, _ route.None) (route.None, error) { return route.None{}, b.ForgetMove() }),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/divisions", ID: "importDivisions", Repeat: route.Answer,
			Accepts: "text/csv", Limit: 8 << 20, Query: divisionQuery, Summary: "Import a list of divisions (CSV or XLSX)"},
			b.divisions),
	}
}

func (b *Lists) template(c *route.Call, _ route.None) (route.File, error) {
	var book bytes.Buffer
	err := b.ImportTemplate(&book, c.Caller, c.Query("kind"))
	return route.File{Name: b.TemplateName(c.Caller, c.Query("kind")), Body: book.Bytes()}, err
}

func (b *Lists) mistakes(c *route.Call, _ route.None) (route.File, error) {
	var book bytes.Buffer
	err := b.ImportMistakes(&book, c.Caller, c.Param("id"))
	return route.File{Name: "待改正.xlsx", Body: book.Bytes()}, err
}

func (b *Lists) divisions(c *route.Call, data []byte) (api.DivisionCounts, error) {
	how := DivisionReading{Dry: c.Query("dry") == "true"}
	if columns := c.Query("columns"); columns != "" && json.Unmarshal([]byte(columns), &how.Columns) != nil {
		wrong := &errs.InputError{}
		wrong.Add("columns", "unreadable", "列的对应关系无法读取，请刷新页面后重新选择", "The columns cannot be read. Reload the page and choose again.")
		return api.DivisionCounts{}, wrong
	}
	return b.ReadDivisionList(c.Context, c.Caller, cmp.Or(c.Query("name"), "divisions.csv"), data, how)
}
