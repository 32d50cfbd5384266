package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestExportSaysWhatItDoesWithAccusations(t *testing.T) {
	t.Parallel()
	dir, _, _ := newBox(t, file(t, "d.csv", divisionsCSV))
	mustTool(t, "import", "people", "--data", dir, file(t, "p.csv", "登录名,姓名,角色,单位\nduty01,赵值班,值班员,枫桥镇\n"))
	mustTool(t, "import", "cases", "--data", dir, "--user", "duty01", "--kind", "event",
		file(t, "e.csv", "编号,事件名称,事件大类,限制知悉\n旧1,老井塌陷,民生服务,\n旧2,侵占林地,民生服务,涉及举报人\n"))
	for flag, says := range map[string]string{"--reason=report": "accusations left out: 1", "--without-accusations": "accusations left out: 1",
		"--with-accusations": "accusations included: 1"} {
		to := filepath.Join(t.TempDir(), "event.csv")
		out := mustTool(t, "export", "--data", dir, "--kind", "event", "--to", to, flag)
		table, err := os.ReadFile(to)
		if err != nil || !strings.Contains(out, says) || !strings.Contains(string(table), "老井塌陷") ||
			strings.Contains(string(table), "侵占林地") != (flag == "--with-accusations") {
			t.Errorf("%s says %s and writes %s, %v", flag, out, table, err)
		}
	}
}
