package conventions

import (
	"encoding/json"
	"errors"
	"go/ast"
	"go/constant"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

var (
	// outsideCore are the features and the models that they share. They reach the core through package app.
	outsideCore = []string{"feature", "model"}
	// core is what must work without knowing them. The services in system/ are left out, because
	// they import, export and search records of every type.
	core = []string{"app", "core"}
	// wholeBox adds the system services and the package that assembles all of them.
	wholeBox = slices.Concat(core, outsideCore, []string{"system", "assembly", "service"})
	// coreTypes give access to the whole box.
	coreTypes = []string{
		"ledger.Ledger", "ledger.Writer", "lookup.Lookup", "custody.Custody", "files.Files", "matter.Matters", "view.Views",
		"store.Store", "store.Local", "identity.Identity",
	}
	// featureKindsInCatalog belong to features, although their YAML ships in node/internal/core/catalog.
	// The monthly "report" cannot be checked, because a step has the same name.
	featureKindsInCatalog = []string{"incident", "plan", "shift", "duty_log", "outline", "mediation", "petition", "notice"}
)

// typedPackage is a package of the box, without its tests and with the types of its expressions.
type typedPackage struct {
	name  string // such as "feature/wall"
	files []*ast.File
	info  *types.Info
}

var positions = token.NewFileSet()

func (p typedPackage) fileOf(node ast.Node) string {
	return p.name + "/" + filepath.Base(positions.Position(node.Pos()).Filename)
}

var typeCheck = sync.OnceValues(func() (all []typedPackage, err error) {
	listing, err := exec.Command("go", "list", "-deps", "-export", "-json=ImportPath,Dir,GoFiles,Export", module+"/node/service").Output()
	if err != nil {
		return nil, err
	}
	exports := map[string]string{}
	config := types.Config{Importer: importer.ForCompiler(positions, "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(exports[path])
	})}
	for decoder := json.NewDecoder(strings.NewReader(string(listing))); decoder.More(); { // dependencies come first
		var listed struct {
			ImportPath, Dir, Export string
			GoFiles                 []string
		}
		if err := decoder.Decode(&listed); err != nil {
			return nil, err
		}
		exports[listed.ImportPath] = listed.Export
		name := strings.TrimPrefix(strings.TrimPrefix(listed.ImportPath, module+"/node/"), "internal/")
		if !strings.HasPrefix(listed.ImportPath, module+"/node/") || !under(name, wholeBox) {
			continue
		}
		p := typedPackage{name: name, info: &types.Info{
			Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
		}}
		for _, file := range listed.GoFiles {
			parsed, parseErr := parser.ParseFile(positions, filepath.Join(listed.Dir, file), nil, parser.SkipObjectResolution)
			p.files, err = append(p.files, parsed), errors.Join(err, parseErr)
		}
		_, checkErr := config.Check(listed.ImportPath, positions, p.files, p.info)
		all, err = append(all, p), errors.Join(err, checkErr)
	}
	return all, err
})

// inspect visits every node in the packages below some folders of wholeBox.
func inspect(t *testing.T, folders []string, visit func(typedPackage, ast.Node)) {
	t.Helper()
	all, err := typeCheck()
	all = slices.DeleteFunc(slices.Clone(all), func(p typedPackage) bool { return !under(p.name, folders) })
	if err != nil || len(all) < len(folders) {
		t.Fatalf("%d packages were read: %v", len(all), err)
	}
	for _, p := range all {
		for _, file := range p.files {
			for node := range ast.Preorder(file) {
				visit(p, node)
			}
		}
	}
}

func typeName(of types.Type) string {
	if of == nil {
		return ""
	}
	return strings.TrimPrefix(types.TypeString(of, (*types.Package).Name), "*")
}

// TestFeaturesNeverNameTheCore checks the type of every expression, so it also finds a way in through a field such as Viewer.Box.
func TestFeaturesNeverNameTheCore(t *testing.T) {
	t.Parallel()
	inspect(t, outsideCore, func(p typedPackage, node ast.Node) {
		if expr, ok := node.(ast.Expr); ok && slices.Contains(coreTypes, typeName(p.info.TypeOf(expr))) {
			t.Errorf("%s: this is a %s; use or extend app.App", positions.Position(node.Pos()), typeName(p.info.TypeOf(expr)))
		}
		declared, ok := node.(*ast.StructType)
		if !ok {
			return
		}
		for _, field := range declared.Fields.List {
			name := typeName(p.info.TypeOf(field.Type))
			service := strings.HasPrefix(name, "app.") || slices.Contains([]string{"view.Viewer", "integration.Service", "rounds.Rounds"}, name)
			if field.Names == nil && service {
				t.Errorf("%s: give the %s a field name instead of embedding it", positions.Position(field.Pos()), name)
			}
		}
	})
}

// kindsInCore lists the files of the core that may name a feature's record types or their families, and says why.
var kindsInCore = map[string]struct{ kinds, reason string }{
	// Names.
	"core/records/names.go": {"case_archive duty_log incident mediation outline petition plan shift", "declares names that features share"},
	"core/route/rights.go":  {"system", "is the name of a right, which is spelled like the record type"},

	// What releases stored, or every box must derive alike.
	"core/custody/kinds.go":        {"mediation petition", "migrates open matters to newer versions of their kinds"},
	"core/ledger/dossiers.go":      {"mediation", "numbers dossiers in the writer's turn"},
	"core/ledger/late.go":          {"petition", "keeps a refused creation while the county's log is applied"},
	"core/ledger/migrate_units.go": {"mediation", "skips case numbers that are on paper already"},
	"core/records/archive.go":      {"case_digest", "decides which cases are in the archive, and so their index keys"},
	"core/records/endings.go":      {"mediation petition", "decides which matters and deadlines the stored counters leave out"},
	"core/records/entries.go":      {"mediation", "decides what an undone import keeps"},
	"core/view/guidance.go":        {"notice", "reads notices from the released index of copies, and hides their drafts"},
	"core/view/query.go":           {"notice petition", "filters the released indexes by reader and by source"},

	// A matter's status, for the kinds that were stored without phases.
	"core/policy/clockhistory.go": {"mediation petition", "keeps a statutory extension, and the day from which a mediator counts"},
	"core/status/filed.go":        {"mediation", "says from when a case is mediated"},
	"core/status/phase.go":        {"mediation", "shows a reopened case as being performed"},
	"core/status/stored.go":       {"incident mediation petition", "is the frozen table of phases"},
	"core/status/void.go":         {"mediation petition", "says which endings make a matter void"},
	"core/status/waiting.go":      {"incident", "counts an open response as an emergency"},

	// Statistics.
	"core/agreements/rounds.go": {"mediation", "reads signed sums for the monthly table, and the signed deadline for the ledger"},
	"core/figure/figure.go":     {"mediation", "makes a metric of each column of the monthly table"},
	"core/informed/informed.go": {"petition", "counts the letter of a petition as its answer"},
	"core/matter/measured.go":   {"mediation", "locks the fields by which a unit is assessed"},
	"core/tally/facts.go":       {"mediation notice", "counts cases for the monthly table, and no notices"},

	// Protection of reporters and accusations, which must not depend on a hook being registered.
	"core/complaint/complaint.go": {"notice", "keeps notices out of complaints"},
	"core/intake/addition.go":     {"notice", "passes a held comment on to its notice"},
	"core/intake/desk.go":         {"notice petition", "lifts a hold"},
	"core/intake/hold.go":         {"petition", "holds a petition that accuses somebody"},
	"core/intake/wording.go":      {"mediation", "asks for no wording where mediators read the report"},
	"core/intake/intake.go":       {"notice", "declares the name for held comments"},
	"core/policy/accused.go":      {"petition", "names the roles that handle an accusation"},
	"core/policy/shift.go":        {"shift", "keeps somebody who works the desk through the roster from changing it"},
	"core/protection/access.go":   {"mediation petition", "names those whose legal duty needs the reporter"},
	"core/records/origin.go":      {"petition", "says which matters came from outside"},
	"core/records/petition.go":    {"petition", "joins a petition and its cases into one complaint"},
	"core/view/proxy.go":          {"petition", "lets a proxy reveal masked values"},

	// Rules for a family. A kind that a township defines may declare one too.
	"core/matter/closed.go":  {"notice", "lets a notice go out although one addressee is closed"},
	"core/matter/correct.go": {"mediation notice petition", "lists the families that can be corrected after closing"},
	"core/matter/reach.go":   {"notice", "lets a notice go to anybody"},
	"core/policy/offices.go": {"mediation notice petition", "defines matters and casework"},
	"core/policy/reach.go":   {"mediation", "looks for mediators in committees"},

	// Alarms.
	"core/matter/crowd.go": {"petition", "completes the kind's own alarm rule before the step is answered; no hook runs there"},
}

// TestCoreNamesNoKindOfAFeature looks at the value of every string constant, however it is spelled.
func TestCoreNamesNoKindOfAFeature(t *testing.T) {
	t.Parallel()
	kinds := map[string]bool{}
	for _, folder := range []string{"feature/*", "model/*"} {
		pattern := root + "/node/internal/" + folder + "/kinds/*.yaml"
		files, err := filepath.Glob(pattern)
		if err != nil || len(files) == 0 {
			t.Fatalf("nothing matches %s: %v", pattern, err)
		}
		for _, file := range files {
			kinds[strings.TrimSuffix(filepath.Base(file), ".yaml")] = true
		}
	}
	names := slices.AppendSeq(slices.Clone(featureKindsInCatalog), maps.Keys(kinds))
	named := map[string][]string{}
	inspect(t, core, func(p typedPackage, node ast.Node) {
		expr, ok := node.(ast.Expr)
		if !ok || p.name == "core/catalog" { // It reads the YAML of every kind.
			return
		}
		if value := p.info.Types[expr].Value; value != nil && value.Kind() == constant.String &&
			slices.Contains(names, constant.StringVal(value)) {
			file, kind := p.fileOf(node), constant.StringVal(value)
			named[file] = append(named[file], kind)
			if !slices.Contains(strings.Fields(kindsInCore[file].kinds), kind) {
				t.Errorf("%s: %s is a feature's record type; let the feature register a hook", positions.Position(node.Pos()), value)
			}
		}
	})
	for file, allowed := range kindsInCore {
		for kind := range strings.FieldsSeq(allowed.kinds) {
			if !slices.Contains(named[file], kind) {
				t.Errorf("%s does not name %q; remove the exception (%s)", file, kind, allowed.reason)
			}
		}
	}
}

// TestBoundaryMethodsHaveCallers requires that each exported method in app, and of view.Viewer, is used by another package outside tests.
func TestBoundaryMethodsHaveCallers(t *testing.T) {
	t.Parallel()
	declared, called := map[string]token.Pos{}, map[string]bool{}
	inspect(t, wholeBox, func(p typedPackage, node ast.Node) {
		name, ok := node.(*ast.Ident)
		if !ok || !name.IsExported() {
			return
		}
		method, ok := p.info.ObjectOf(name).(*types.Func)
		if !ok || method.Signature().Recv() == nil || method.Pkg() == nil {
			return
		}
		switch receiver := typeName(method.Signature().Recv().Type()); {
		case !strings.HasSuffix(method.Pkg().Path(), "/"+p.name):
			called[method.Origin().FullName()] = true
		case strings.HasPrefix(receiver, "app.EntryType"): // It comes with rules level 6, ahead of the features that will use it.
		case strings.HasPrefix(receiver, "app."), receiver == "view.Viewer":
			declared[method.Origin().FullName()] = method.Pos()
		}
	})
	if len(declared) == 0 {
		t.Fatal("no method was found")
	}
	for method, at := range declared {
		if !called[method] {
			t.Errorf("%s: no other package calls %s; delete or unexport it", positions.Position(at), method)
		}
	}
}

// inspecting names the files that read a matter's sealed values without an audit entry or a declared copy, and says why that is safe.
var inspecting = map[string]string{
	"feature/cases/cases.go":         "checks that a typical case names nobody",
	"feature/citizens/enter.go":      "checks the receipt of a message",
	"feature/citizens/pending.go":    "finds the matter for which a message waits",
	"feature/figures/aims.go":        "takes only the name of an organisation",
	"feature/mediation/conflicts.go": "compares the parties with the mediators, and tells the team of a match",
	"feature/mediation/signed.go":    "compares a party's new name with the one that signed",
	"feature/mediation/terms.go":     "compares the sums and names in the terms with those that the team records as signed",
	"feature/open311/requests.go":    "gives a system its own ticket number",
	"feature/outbox/item.go":         "gives a system its own ticket number",
	"feature/personal/reasons.go":    "compares the reasons in the audit with the person whose records are erased",
	"feature/personal/decided.go":    "reads the reviewer's stored choices",
	"feature/registers/proposals.go": "matches keywords",
	"feature/succession/fitness.go":  "compares the parties with the next mediator",
	"feature/tickets/twins.go":       "compares ticket numbers",
	"feature/wall/topics.go":         "leaves out the topic of words that may accuse a colleague",
	"model/precedent/learn.go":       "learns word counts, and forgets restricted and erased matters",
}

func TestInspectingIsListed(t *testing.T) {
	t.Parallel()
	callers := map[string]bool{}
	inspect(t, outsideCore, func(p typedPackage, node ast.Node) {
		if call, ok := node.(*ast.SelectorExpr); ok && call.Sel.Name == "Inspect" && typeName(p.info.TypeOf(call.X)) == "app.Records" {
			callers[p.fileOf(node)] = true
		}
	})
	if got, want := slices.Sorted(maps.Keys(callers)), slices.Sorted(maps.Keys(inspecting)); !slices.Equal(got, want) {
		t.Errorf("Records.Inspect is called in %q, and allowed in %q. Use Show or Carry for text that anybody reads.", got, want)
	}
}
