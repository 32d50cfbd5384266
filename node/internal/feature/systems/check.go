package systems

import (
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

const longestYears = 3 // of a key

var allowable = []string{integration.Alarms, integration.Tickets, integration.Calls, integration.Receipts, integration.Open311,
	integration.DataSets, integration.Calendars, integration.ReadMatters, integration.WriteMatters}

// checking collects what is wrong with settings.
type checking struct {
	*integration.SystemSettings
	errs.InputError
}

func (c *checking) unless(well bool, path, zh, en string) {
	if !well {
		c.Add(path, "invalid", zh, en)
	}
}

// check tidies settings, and says what is wrong with them.
func (b *Systems) check(id envelope.RecordID, tenant string, s *integration.SystemSettings) error {
	for _, text := range []*string{&s.Name, &s.Folder, &s.Address, &s.SIPListen, &s.SIPAccount, &s.SIPAuthName} {
		*text = strings.TrimSpace(*text)
	}
	for _, lines := range []*[]string{&s.From, &s.ColumnsIn, &s.NotedIn, &s.WordsIn, &s.ColumnsOut, &s.Kinds, &s.Sets} {
		*lines = filled(*lines)
	}
	c := &checking{SystemSettings: s}
	c.key(b.integrations.Now())
	c.columns()
	c.ways(b.app.Node.Dir())
	c.telephone()
	c.signals()
	c.broker()
	for _, kind := range s.Kinds {
		c.unless(b.app.Node.Policy().IsCasework(kind), "kinds", "没有这种事项："+kind, "There is no such kind: "+kind)
	}
	all, err := b.integrations.Systems()
	others := slices.DeleteFunc(slices.Clone(all), func(o *integration.System) bool { return o.ID == id || o.Tenant != tenant || o.Revoked })
	c.unless(len(others) < mostSystems, "name", "最多接入 200 个系统；同一平台的设备可以共用一把密钥", "At most 200; devices may share a key.")
	for _, o := range others {
		c.unless(o.Name != s.Name, "name", "已有同名的系统", "A system has this name already.")
		c.unless(s.Folder == "" || o.Folder != s.Folder, "folder", "“"+o.Name+"”已在用这个文件夹", "“"+o.Name+"” has this folder.")
	}
	if err != nil {
		return err
	}
	return c.OrNil()
}

// filled is nil without any line.
func filled(lines []string) (out []string) {
	for _, line := range lines {
		if line = strings.TrimSpace(line); line != "" {
			out = append(out, line)
		}
	}
	return out
}

func (c *checking) key(now time.Time) {
	_, err := time.Parse(time.DateOnly, c.Until)
	c.unless(err == nil && c.Until >= now.Format(time.DateOnly) && c.Until <= now.AddDate(longestYears, 0, 0).Format(time.DateOnly),
		"until", "到期日应在今天到三年之内", "The last day lies between today and three years from now.")
	c.unless(len(c.May) > 0 || c.Sends != "", "may", "请至少选一项", "Choose at least one.")
	for _, use := range c.May {
		c.unless(slices.Contains(allowable, use), "may", "没有这项功能："+use, "There is no such use: "+use)
	}
	for _, text := range c.From {
		_, err := integration.Network(text)
		c.unless(err == nil, "from", "“"+text+"”不是 IP 地址或网段（如 10.1.0.0/16）", "“"+text+"” is no address, nor a network like 10.1.0.0/16.")
	}
}

func (c *checking) columns() {
	for _, column := range integration.ColumnsIn(c.ColumnsIn) {
		c.unless(slices.Contains(integration.KeysIn, column.Key), "columns_in",
			"“"+column.Heading+"”没有对应到已知的字段", "“"+column.Heading+"” is not mapped to a known field.")
	}
	for _, word := range integration.ColumnsIn(c.WordsIn) {
		c.unless(strings.Contains(word.Heading, ":") && word.Key != "", "words_in",
			"没有说明“"+word.Heading+"”是哪个字段的词、是什么意思", "“"+word.Heading+"” lacks its field or its meaning.")
	}
	headings := map[string]bool{}
	for _, column := range integration.Columns(c.ColumnsOut) {
		_, fixed := column.Fixed()
		c.unless((fixed || slices.Contains(integration.KeysOut, column.Key)) && !headings[column.Heading], "columns_out",
			"“"+column.Heading+"”只能出现一次，并要选好送出的内容", "“"+column.Heading+"” may stand only once, and needs a field or a fixed value.")
		headings[column.Heading] = true
	}
}

func (c *checking) ways(data string) {
	c.unless(c.Source != "" || !slices.Contains(c.May, integration.Tickets) && c.Sends != integration.SendsAnswers,
		"source", "请选择工单来源", "Choose the source of its tickets.")
	reads := slices.Contains(c.May, integration.ReadMatters)
	c.unless(reads || !slices.Contains(c.May, integration.WriteMatters), "may", "登记事项的密钥也要能查询事项", "A key that writes matters reads them too.")
	c.unless(len(c.Kinds) > 0 || !reads && (c.Sends == "" || c.Sends == integration.SendsAnswers),
		"kinds", "请选择送出哪些事项", "Choose the kinds that go out.")
	c.unless(len(c.Sets) > 0 || !slices.Contains(c.May, integration.DataSets), "sets", "请选择数据集", "Choose its data sets.")
	if c.Address != "" {
		at, err := url.Parse(c.Address)
		c.unless(err == nil && (at.Scheme == "http" || at.Scheme == "https") && at.Hostname() != "" && at.User == nil,
			"address", "地址应以 http:// 或 https:// 开头，不含用户名和密码", "An address begins with http:// or https://, and has no password.")
	}
	if c.Folder != "" {
		real, err := filepath.EvalSymlinks(c.Folder)
		info, _ := os.Stat(real)
		c.unless(err == nil && filepath.IsAbs(c.Folder) && info != nil && info.IsDir() && !within(real, data),
			"folder", "本机上没有这个文件夹；请写完整路径，且不在数据目录里", "The box has no such folder. Give its whole path, outside of the data.")
	}
}

func within(path, dir string) bool {
	dir, err := filepath.Abs(dir)
	if real, failed := filepath.EvalSymlinks(dir); failed == nil {
		dir = real
	}
	return err != nil || strings.HasPrefix(path+string(filepath.Separator), dir+string(filepath.Separator))
}

func (c *checking) telephone() {
	if c.SIPListen == "" && c.SIPAccount == "" {
		return
	}
	at, err := netip.ParseAddrPort(c.SIPListen)
	c.unless(err == nil && !at.Addr().IsUnspecified() && at.Port() > 1023, "sip_listen",
		"请写本机的地址和端口，如 192.168.1.10:5060", "Give an address of the box with a port, like 192.168.1.10:5060.")
	c.unless(len(c.From) > 0, "from", "SIP 没有密钥，请写明电话交换机的地址", "SIP has no key: name the address of the exchange.")
	user, exchange, _ := strings.Cut(c.SIPAccount, "@")
	c.unless(c.SIPAccount == "" || user != "" && exchange != "", "sip_account", "请写成 分机号@交换机地址", "Write it as extension@exchange.")
}
