package conventions

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"slices"
	"strings"
	"testing"
)

// vouchers are the functions that make released text from a variable. Each says who confirmed the words, or why nobody typed them.
var vouchers = map[string]string{
	"core/view.ReleasedDigest":         "Somebody read this very story, and shared it.",
	"core/protection.WordingOf":        "The desk wrote or confirmed it for the unit.",
	"core/protection.Outgoing":         "It is the desk's wording, a topic, words of a fixed list, or the place of an emergency.",
	"model/outward.Outgoing":           "It is the checked answer, or a fixed sentence.",
	"model/outward.titleOfCentre":      "The centre typed, corrected or imported it.",
	"feature/matterlist.checkedResult": "The centre typed or imported it, or verified it when the check had no text for outsiders.",
	"model/task.remarkOf":              "The desk wrote it in a field which says that the chat group reads it.",
	"model/integration.AsEntered":      "The system gets back what it sent.",
	"feature/outbox.matterFor":         "A leader approved the column with a matter's number in another system.",
	"feature/wall.words":               "The desk put the scene on the wall, or a sensor or an official warning wrote it.",
	"feature/wall.example":             "Two people saw to it that a model case names nobody, and the second issued it.",
	"feature/figures.forWall":          "The desk released these very words of the brief for the command room.",
	"feature/matterlist.codedTexts":    "They are the number, the codes and the times of a list's row.",
	"feature/matterlist.topicText":     "A topic is a word of a fixed list.",
	"feature/callout.titleOf":          "Whoever calls out writes it for those who are called.",
	"feature/citizens.linkText":        "A link is the portal's address, a drawn number and a key.",
	"feature/citizens.linkOfTask":      "A link is the portal's address, a derived number and a key.",
	"feature/citizens.ownWords":        "The holder of the receipt typed them.",
	"feature/citizens.addressedNote":   "The holder of the receipt typed it, or staff wrote it as a question for its reader.",
	"feature/citizens.publicWords":     "Notices, covenants and services are written for the portal, and a firm reads its own name.",
	"model/outward.Release":            "Somebody wrote it in the form's field for outsiders, and no check is outstanding.",
	"model/integration.Values":         "They are the number, the codes and the times of a matter.",
	"model/integration.Cell":           "A leader approved the fixed value with the columns.",
	"feature/outbox.answerFor":         "The system gets back the number that it sent.",
	"feature/sharing.cells":            "A leader approved the data set for that system, and a register holds no complaint.",
}

// indoors are the features and models whose text stays on pages and papers for which the box checks who reads.
// Every other one is an outlet.
var indoors = []string{
	"feature/answers", "feature/archive", "feature/cases", "feature/conflicts", "feature/conversation", "feature/conversion",
	"feature/duty", "feature/fieldwork", "feature/inbox", "feature/mediation", "feature/papers", "feature/personal", "feature/petitions",
	"feature/responses", "feature/rewards", "feature/scans", "feature/sensors", "feature/tickets", "model/incident",
}

func isOutlet(pkg string) bool {
	group := groupOf(pkg)
	return (group == "feature" || group == "model") && !slices.Contains(indoors, strings.TrimPrefix(pkg, "node/internal/"))
}

// ownOpenings are the functions of outlets that open sealed text without releasing it, each with what becomes of the text.
var ownOpenings = map[string]string{
	"feature/callout.repliesOf":         "It is shown on the page of a call-out.",
	"feature/callout.head":              "It is shown on the page of a call-out.",
	"feature/citizens.isSensitive":      "It only decides whether a message may be sent unasked.",
	"feature/citizens.secretIn":         "A receipt gives the number and the key of its page.",
	"feature/citizens.replacedReceipts": "A receipt gives the number and the key of its page.",
	"feature/citizens.questionsOf":      "The name and the telephone say who is asked.",
	"feature/citizens.mobileOf":         "The telephone says where a message goes.",
	"feature/citizens.subscriber":       "The telephone says where a message goes.",
	"feature/citizens.noteOf":           "It stays in the box, unless addressedNote releases it.",
	"feature/matterlist.maskedPeople":   "Only its mask leaves.",
	"feature/matterlist.descriptionOf":  "It belongs to the full export, which a second person agrees to.",
	"feature/matterlist.peopleInFull":   "It belongs to the full export, which a second person agrees to.",
	"feature/matterlist.resultOf":       "It belongs to the full export, unless checkedResult releases it.",
	"feature/matterlist.settlementOf":   "It belongs to the full export, unless checkedResult releases it.",
	"feature/tasks.offerRewording":      "The desk reads it in a form, and may send it as a wording.",
	"model/outward.Open":                "It stays in the office, unless Release or Outgoing releases it.",
	"model/outward.OpenFor":             "It only decides whether a person's form may show an answer.",
	"model/outward.answerForOthers":     "Outgoing releases it.",
	"model/outward.addSuccessors":       "It only decides whether this box can read an answer.",
	"model/outward.Exported":            "It only decides whether the viewer's page shows an answer.",
	"model/outward.isCutFromStory":      "It is compared.",
	"feature/wall.masked":               "The desk reads it in the preview, and words releases it after that.",
	"feature/outbox.outerNumber":        "It is compared, and answerFor releases it.",
}

// vouches reports whether a declaration names a function that makes released text from a variable.
func vouches(s source, decl ast.Decl) bool {
	for node := range ast.Preorder(decl) {
		if name := path.Base(s.qualified(node)); name == "released.Confirmed" || name == "released.Coded" {
			return true
		}
	}
	return false
}

// opens reports whether a declaration calls a method that returns sealed text as a string. Inspect has a list of its own.
func opens(s source, decl ast.Decl) bool {
	for node := range ast.Preorder(decl) {
		call, ok := node.(*ast.CallExpr)
		if !ok || s.qualified(call.Fun) != "" {
			continue
		}
		if selects(call.Fun, "Carry", "OpenOrErased", "Plain", "PlainValues") {
			return true
		}
		if selects(call.Fun, "Open", "Show") { // Attachments and the line to the portal have such methods too.
			of := types.ExprString(call.Fun.(*ast.SelectorExpr).X)
			if of != "signed" && of != "client" && !strings.HasSuffix(of, ".Files") {
				return true
			}
		}
	}
	return false
}

// evades reports whether a declaration gets round the type: it imports the package without its name, or poses as a viewer.
func evades(s source, decl ast.Decl) bool {
	if function, ok := decl.(*ast.FuncDecl); ok {
		return function.Recv != nil && function.Name.Name == "FieldText" && path.Base(s.pkg) != "view"
	}
	return slices.ContainsFunc(decl.(*ast.GenDecl).Specs, func(spec ast.Spec) bool {
		imported, ok := spec.(*ast.ImportSpec)
		return ok && imported.Name != nil && imported.Name.Name == "." && strings.HasSuffix(imported.Path.Value, `/released"`)
	})
}

func TestOnlyListedFunctionsReleaseWords(t *testing.T) {
	t.Parallel()
	forbid(t, vouches, vouchers, "releases a variable; use a constant or a coded value, or say in vouchers who confirmed it")
	forbid(t, evades, nil, "makes released text in a way that this test cannot follow")
}

func TestOutletsOpenTextOnlyToReleaseIt(t *testing.T) {
	t.Parallel()
	forbid(t, func(s source, decl ast.Decl) bool {
		return isOutlet(s.pkg) && opens(s, decl) && !vouches(s, decl)
	}, ownOpenings, "opens sealed text in an outlet; get it as a released.Text, or say in ownOpenings why it does not leave")
}

func TestPlantedExitsAreFound(t *testing.T) {
	const head = `package p; import ("os"; "m/core/released"; out "n/core/released"); `
	for code, want := range map[string]struct{ vouches, opens, evades bool }{
		"func f() { released.Confirmed[released.Wall](a) }":  {vouches: true},
		"var f = out.Coded[out.Wall]":                        {vouches: true},
		`func f() { released.Constant[released.Wall]("") }`:  {},
		"func f() { b.app.Records.Carry(r, to) }":            {opens: true},
		"func f() { b.reader().Open(text) }":                 {opens: true},
		"func f() { b.app.Files.Open(p, r, f); os.Open(a) }": {},
		"func (x) FieldText() {}":                            {evades: true},
		`import . "m/core/released"`:                         {evades: true},
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "", head+code, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		s, decl := source{ast: file}, file.Decls[1]
		if vouches(s, decl) != want.vouches || opens(s, decl) != want.opens || evades(s, decl) != want.evades {
			t.Errorf("%s: want %+v", code, want)
		}
	}
}
