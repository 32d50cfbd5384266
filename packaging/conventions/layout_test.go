package conventions

import (
	"slices"
	"strings"
	"testing"
)

// group is one folder of node/internal. A package's group alone decides what it may import, so a new package needs no entry here.
type group struct {
	groups []string // the groups that it may import; it names itself if its packages may import one another
	others []string // what it may import from outside node/internal
}

var (
	// forLibraries are the packages outside node/internal that know no box.
	forLibraries = []string{"cluster/envelope", "cluster/envelope/disk", "node/domain", "search/fold", "search/numerals"}
	// belowCore adds those on which the core is built.
	belowCore = slices.Concat(forLibraries,
		[]string{"cluster/envelope/frame", "node/api", "node/certs", "node/unstable/identity", "node/unstable/upgrade"})
	// aroundBox adds what a node connects the assembled box with.
	aroundBox = slices.Concat(belowCore,
		[]string{"node/unstable/control", "backup", "search", "cluster", "cluster/history", "cluster/journal", "ui/manual"})

	groups = map[string]group{
		"lib":      {[]string{"lib"}, forLibraries},
		"core":     {[]string{"lib", "core"}, belowCore},
		"app":      {[]string{"lib", "core"}, belowCore},
		"model":    {[]string{"lib", "core", "app", "model"}, belowCore},
		"feature":  {[]string{"lib", "core", "app", "model"}, belowCore},
		"system":   {[]string{"lib", "core", "app", "model"}, belowCore},
		"assembly": {[]string{"lib", "core", "app", "model", "feature", "system"}, belowCore},
		"host":     {[]string{"lib", "core", "system", "assembly", "host"}, aroundBox},
		"testkit": {
			[]string{"lib", "core", "app", "model", "system", "assembly", "host", "testkit"}, slices.Concat(aroundBox, []string{"node/service"}),
		},
	}

	// assemblers are the packages outside node/internal that may import whole groups.
	assemblers = map[string][]string{
		"node":                  {"core", "assembly", "host"},
		"node/service":          {"lib", "core", "model", "system", "assembly", "host"},
		"node/unstable/control": {"lib", "core", "model", "system", "assembly", "host"},
		"node/unstable/demo":    {"core", "system", "assembly"},
		"node/unstable/harness": {"core", "assembly"},
	}
)

// groupOf returns the folder of node/internal in which a package lies, or "" for a package elsewhere.
func groupOf(pkg string) string {
	inside, ok := strings.CutPrefix(pkg, "node/internal/")
	if !ok {
		return ""
	}
	name, _, _ := strings.Cut(inside, "/")
	return name
}

// mayEnter reports whether a package may import another of the module.
func mayEnter(pkg, other string) bool {
	own, theirs := groupOf(pkg), groupOf(other)
	switch {
	case own == "":
		return slices.Contains(assemblers[pkg], theirs) || slices.Contains(doors[pkg], other) || slices.Contains(doors[pkg], "*")
	case pkg == "node/internal/core/ledger" && other == "node/api": // What is stored must not depend on how it is shown.
		return false
	}
	return slices.Contains(groups[own].groups, theirs) || slices.Contains(groups[own].others, other)
}

// TestFoldersDecideImports uses packages that do not exist, to show that the rule needs no list of them.
func TestFoldersDecideImports(t *testing.T) {
	for imports, want := range map[string]bool{
		"feature/a model/b":   true,
		"feature/a app":       true,
		"core/a lib/b":        true,
		"host/a host/b":       true,
		"feature/a feature/b": false,
		"feature/a system/b":  false,
		"feature/a assembly":  false,
		"system/a feature/b":  false,
		"system/a system/b":   false,
		"model/a feature/b":   false,
		"core/a model/b":      false,
		"core/a app":          false,
		"lib/a core/b":        false,
		"feature/a testkit/b": false,
		"host/a feature/b":    false,
		"stray lib/b":         false,
	} {
		pkg, other, _ := strings.Cut(imports, " ")
		if got := mayEnter("node/internal/"+pkg, "node/internal/"+other); got != want {
			t.Errorf("may %s import %s? got %t", pkg, other, got)
		}
	}
	if mayEnter("node/internal/lib/a", "node/internal/core/store") {
		t.Error("a library may import the store")
	}
}
