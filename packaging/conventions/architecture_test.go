package conventions

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const (
	module = "github.com/fengqiao/fengqiao"
	root   = "../.." // of the repository
)

// folders are the only top-level folders.
var folders = []string{"cmd", "node", "cluster", "ui", "search", "backup", "packaging"}

// doors names, for every package outside node/internal, which others of the module it may import.
// Folders never enter one another; they meet in node. Inside node the lower
// ones know nothing of the upper ones.
var doors = map[string][]string{
	"cluster": {
		"cluster/internal/blobs",
		"cluster/engine",
		"cluster/envelope",
		"cluster/envelope/disk",
		"cluster/history",
		"cluster/internal/link",
		"cluster/internal/order",
		"cluster/internal/pki",
		"cluster/internal/relay",
	},
	"cluster/internal/blobs":     {"cluster/envelope", "cluster/envelope/disk", "cluster/internal/pki"},
	"cluster/envelope":           {"cluster/envelope/frame"},
	"cluster/journal":            {"cluster/envelope", "cluster/envelope/disk", "cluster/envelope/frame"},
	"cluster/internal/link":      {"cluster/envelope", "cluster/internal/pki"},
	"cluster/internal/pki":       {"cluster/envelope", "cluster/envelope/disk"},
	"cluster/internal/order":     {"cluster/envelope"},
	"cluster/internal/relay":     {"cluster/envelope", "cluster/envelope/disk", "cluster/internal/order"},
	"cluster/internal/raftstore": {"cluster/envelope/disk", "cluster/envelope/frame"},
	"cluster/engine":             {"cluster/envelope/disk", "cluster/internal/raftstore"},
	"cluster/history":            {"cluster/envelope", "cluster/envelope/disk", "cluster/envelope/frame"},
	"cluster/envelope/disk":      {},
	"cluster/envelope/frame":     {},
	"search":                     {"search/fold", "search/internal/numbers", "search/internal/synonyms"},
	"search/fold":                {"search/internal/synonyms"},
	"search/numerals":            {},
	"search/passages":            {},
	"backup":                     {},
	"ui":                         {},
	"ui/manual":                  {"search/passages"},

	"search/internal/numbers":  {"search/numerals"},
	"search/internal/synonyms": {},

	"node/api":     {},
	"node/certs":   {},
	"node/domain":  {"cluster/envelope"},
	"node/service": {"cluster/envelope", "node/api", "node/domain"},
	"node":         {"backup", "search", "node/certs", "node/unstable/control", "node/service"},

	"node/unstable/control":  {"cluster/envelope", "node/api", "node/certs", "node/domain", "node/unstable/identity"},
	"node/unstable/demo":     {"backup", "cluster/envelope", "node", "node/api", "node/domain", "node/service"},
	"node/unstable/harness":  {"cluster/envelope", "node/api", "node/domain", "node/service"},
	"node/unstable/identity": {"cluster/envelope", "cluster/envelope/disk", "node/internal/lib/seal"},
	"node/unstable/upgrade":  {"cluster/envelope/disk", "node/domain"},

	"packaging/conventions": {},                       // these checks
	"packaging/lossyfs":     {},                       // loses unsynced writes; tests alone mount it
	"packaging/histories":   {"packaging/test/scale"}, // runs the simulations of tests
	"packaging/licences":    {},                       // lists whose work a release holds
	"packaging/test/ports":  {},                       // where tests may listen
	"packaging/test/scale":  {},                       // sizes and seeds of tests

	"packaging/internal/testclock": {},                               // shifts the clock of programs under test
	"packaging/internal/at":        {"packaging/internal/testclock"}, // runs a command at another date
	"packaging/internal/skips":     {},                               // lists skipped tests

	"packaging/released": {"packaging/internal/testclock"}, // finds the releases; tests hold today's code against them

	"packaging/released/program":  {"packaging/released"}, // builds a release
	"packaging/released/baseline": {},                     // tests that build releases
	"packaging/released/internal/boxtest": {"cluster/envelope", "node/api", "node/unstable/control", "node/unstable/upgrade",
		"packaging/internal/testclock", "packaging/released",
		"packaging/test/ports"}, // runs releases as boxes

	"cmd/fengqiao": {"*"},
	"packaging/faults": {
		"cluster/envelope",
		"node",
		"node/api",
		"node/unstable/control",
		"node/domain",
		"node/service",
		"node/unstable/harness",
		"node/unstable/upgrade",
		"packaging/lossyfs",
		"packaging/released",
	}, // harms counties from outside
	"cmd/fengqiao/internal/tour": {"node/api", "node/domain"}, // reaches the boxes only over HTTP
}

// owners are the packages that alone may touch a library, so that they can be
// replaced there.
var owners = map[string][]string{
	"github.com/gin-gonic/gin":      {"node/internal/host/httpapi"},
	"github.com/spf13/cobra":        {"cmd/fengqiao"},
	"github.com/blevesearch/bleve":  {"search"},
	"github.com/hashicorp/raft":     {"cluster"},
	"github.com/hashicorp/go-hclog": {"cluster"},
	"go.etcd.io/bbolt": {"node/internal/core/store", "node/internal/host/window", "node/internal/lib/boltfile", "cluster",
		"packaging/released"},
	"github.com/fxamacker/cbor":  {"cluster/envelope"},
	"github.com/shirou/gopsutil": {"node/internal/host/httpapi", "packaging/released"},
	"github.com/prometheus":      {"node/internal/host/httpapi", "node/internal/host/window"},
	"github.com/swaggest":        {"node/internal/host/httpapi"},
	"github.com/santhosh-tekuri": {"node/internal/host/httpapi"},
	"github.com/goccy/go-yaml": {"node/internal/core/catalog", "node/internal/host/httpapi", "node/internal/lib/topic",
		"node/unstable/demo"},
	"golang.org/x/crypto/argon2":    {"node/internal/lib/passwords"},
	"github.com/klauspost/compress": {"backup", "cluster/internal/link", "packaging/released"},
	"github.com/beevik/ntp":         {"node/internal/core/timesource"},
	"github.com/boombuler/barcode":  {"node"},
	"github.com/emiago/sipgo":       {"node/internal/feature/telephone"},
	"github.com/arran4/golang-ical": {"node/internal/feature/sharing"},
	"github.com/coreos/go-oidc":     {"node/internal/system/people"},
	"github.com/pquerna/otp":        {"node/internal/system/people", "packaging/released"},
	"github.com/go-ldap":            {"node/internal/system/people"},
	"github.com/yuin/goldmark":      {"ui/manual"},
	"github.com/gabriel-vasile":     {"node/internal/lib/media"},
	"github.com/klippa-app":         {"node/internal/lib/extract"},
	"github.com/tetratelabs/wazero": {"node/internal/lib/extract"},
}

// purePackages give the same on every machine; each with what it may import
// besides pure.
var purePackages = map[string][]string{
	"node/domain":             nil,
	"node/internal/lib/clock": nil,
	"cluster/internal/order":  {"crypto/ed25519", "encoding/binary", "errors", "sync"},
}

// pure is what the rules may import: nothing that reads a clock, a file, a
// locale or chance.
var pure = []string{
	"bytes",
	"cmp",
	"encoding/base64",
	"encoding/hex",
	"encoding/json",
	"errors",
	"fmt",
	"io",
	"iter",
	"maps",
	"slices",
	"sort",
	"strconv",
	"strings",
	"time",
	"unicode",
	"unicode/utf8",
}

// impure are the doors that those packages have to clock and machine.
var impure = map[string][]string{
	"time": {"Now", "Since", "Until", "Sleep", "After", "AfterFunc", "Tick", "NewTimer", "NewTicker", "Local", "LoadLocation"},
	"fmt":  {"Print", "Printf", "Println", "Scan", "Scanf", "Scanln"},
}

// source is one file that is built into the product.
type source struct {
	pkg, file string
	ast       *ast.File
}

func (s source) imports() []string {
	out := make([]string, len(s.ast.Imports))
	for i, im := range s.ast.Imports {
		out[i], _ = strconv.Unquote(im.Path.Value)
	}
	return out
}

// sources parses the module, whatever system a file is built for.
func sources(t *testing.T) []source {
	var out []source
	fset := token.NewFileSet()
	err := filepath.WalkDir(root, func(p string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if e.IsDir() {
			_, nested := os.Stat(filepath.Join(p, "go.mod"))
			scratch := filepath.Dir(p) == root && !slices.Contains(folders, e.Name())
			if p != root && (nested == nil || scratch || e.Name() == "testdata" || e.Name() == "node_modules") {
				return fs.SkipDir
			}
			return nil
		}
		if !strings.HasSuffix(p, ".go") || strings.HasSuffix(p, "_test.go") {
			return nil
		}
		f, err := parser.ParseFile(fset, p, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		rel := filepath.ToSlash(strings.TrimPrefix(p, root+string(filepath.Separator)))
		out = append(out, source{pkg: path.Dir(rel), file: rel, ast: f})
		return nil
	})
	if err != nil || len(out) == 0 {
		t.Fatalf("%d files read: %v", len(out), err)
	}
	return out
}

func under(pkg string, roots []string) bool {
	return slices.ContainsFunc(roots, func(r string) bool { return pkg == r || strings.HasPrefix(pkg, r+"/") })
}

// TestArchitecture checks every import against the tables above and the groups in layout_test.go.
func TestArchitecture(t *testing.T) {
	met := map[string]bool{}
	for _, s := range sources(t) {
		met[s.pkg] = true
		_, listed := doors[s.pkg]
		if _, grouped := groups[groupOf(s.pkg)]; !listed && !grouped {
			t.Errorf("%s: put %s into a group of node/internal, or into the table of doors", s.file, s.pkg)
			continue
		}
		for _, im := range s.imports() {
			if inside, ok := strings.CutPrefix(im, module+"/"); ok && !mayEnter(s.pkg, inside) {
				t.Errorf("%s: %s may not import %s; see node/DESIGN.md", s.file, s.pkg, inside)
			}
			for library, owner := range owners {
				if under(im, []string{library}) && !under(s.pkg, owner) {
					t.Errorf("%s: %s belongs to %v alone", s.file, library, owner)
				}
			}
		}
		if more, ok := purePackages[s.pkg]; ok {
			checkPure(t, s, more)
		}
	}
	for pkg := range doors {
		if !met[pkg] {
			t.Errorf("the table of doors names %s, which does not exist", pkg)
		}
	}
}

// checkPure: a fold reads its arguments and nothing else, and gives the
// same on every machine.
func checkPure(t *testing.T, s source, more []string) {
	for _, im := range s.imports() {
		if !slices.Contains(pure, im) && !slices.Contains(more, im) && !strings.HasPrefix(im, module+"/") {
			t.Errorf("%s: rules may not import %s", s.file, im)
		}
	}
	ast.Inspect(s.ast, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			if x, ok := n.X.(*ast.Ident); ok && slices.Contains(impure[x.Name], n.Sel.Name) {
				t.Errorf("%s: rules may not call %s.%s", s.file, x.Name, n.Sel.Name)
			}
		case *ast.Ident:
			if n.Name == "float64" || n.Name == "float32" {
				t.Errorf("%s: rules may not use floats, which differ between machines", s.file)
			}
		case *ast.GoStmt, *ast.SendStmt, *ast.SelectStmt:
			t.Errorf("%s: rules may not run concurrently", s.file)
		}
		return true
	})
}

// TestFolders keeps the top level as it is. A folder that git does not track is a developer's own business.
func TestFolders(t *testing.T) {
	if _, err := os.Stat(filepath.Join(root, ".git")); err != nil {
		t.Skipf("only a clone knows which folders are tracked: %v", err)
	}
	tracked, err := exec.CommandContext(t.Context(), "git", "-C", root, "ls-files", "-z").Output()
	if err != nil {
		t.Fatalf("git ls-files: %v", err)
	}
	for file := range strings.SplitSeq(string(tracked), "\x00") {
		if top, _, nested := strings.Cut(file, "/"); nested && !strings.HasPrefix(top, ".") && !slices.Contains(folders, top) {
			t.Errorf("%s is not in one of the folders %v", file, folders)
		}
	}
}
