package upkeep

import (
	"os"
	"slices"
	"strings"
)

// removable is where sticks and further disks are mounted, and where the
// packaged service may write.
var removable = []string{"/media/", "/mnt/", "/srv/"}

// unescape reads a name of the mount table.
var unescape = strings.NewReplacer(`\040`, " ", `\011`, "\t", `\012`, "\n", `\134`, `\`)

// places lists sticks and disks that stand ready, so that nobody has to know
// where they are; none where the system does not say.
func places() []string { return PlacesOf(mountTable()) }

// drives also lists those that are mounted read-only, from which an archive can be restored.
func drives() []string { return mounted(mountTable(), true) }

func mountTable() string {
	table, err := os.ReadFile("/proc/self/mounts")
	if err != nil {
		return ""
	}
	return string(table)
}

func PlacesOf(table string) []string { return mounted(table, false) }

func mounted(table string, readOnly bool) []string {
	out := []string{}
	for l := range strings.Lines(table) {
		fields := strings.Fields(l)
		if len(fields) < 4 || !readOnly && strings.HasPrefix(fields[3], "ro,") {
			continue
		}
		dir := unescape.Replace(fields[1])
		for _, root := range removable {
			if strings.HasPrefix(dir, root) && !slices.Contains(out, dir) {
				out = append(out, dir)
			}
		}
	}
	return out
}
