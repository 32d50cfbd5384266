package processing_test

import (
	"net"
	"regexp"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// register returns the words of the printed register, without markup and spaces.
func register(b *apptest.Box) string {
	b.T.Helper()
	page := apptest.Call[route.File](b, "leader", "printProcessingRegister", "", nil).Body
	return regexp.MustCompile(`<[^>]*>|\s`).ReplaceAllString(string(page), "")
}

func TestRegisterDescribesEveryKindWithPersonalData(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.NewEvent("duty", "路灯不亮")
	text := register(b)
	for _, want := range []string{"处理者枫桥镇", "敏感个人信息", "反映人电话", "可查看完整信息：", "列入年度鉴定", "本机的技术人员"} {
		if !strings.Contains(text, want) {
			t.Errorf("the register lacks %q", want)
		}
	}
	if blank := regexp.MustCompile(`\d+\.[^\d]{1,20}处理目的处理依据`).FindAllString(text, -1); len(blank) > 0 {
		t.Errorf("these shipped kinds need a line in purposes.go: %v", blank)
	}
	if strings.Contains(text, "张建国") || strings.Contains(text, "外部系统") {
		t.Error("the register names a citizen, or a system that is not connected")
	}
	if log, err := b.Ledger.Storage.Audit.Read(audit.Filter{Action: "print"}); err != nil || len(log) != 1 {
		t.Errorf("the audit has %+v, %v", log, err)
	}
}

func TestRegisterNamesTheSyslogServerOnceItIsSet(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	if strings.Contains(register(b), "日志服务器") {
		t.Error("there is no server yet")
	}
	b.People["auditor"] = b.Admin(domain.RoleAuditAdmin)
	server, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	apptest.Call[upkeep.SyslogState](b, "auditor", "putSyslog", "", upkeep.SyslogSetting{Address: server.Addr().String()})
	if !strings.Contains(register(b), "发送到"+server.Addr().String()) {
		t.Error("the register lacks the server")
	}
}
