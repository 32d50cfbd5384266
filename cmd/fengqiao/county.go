package main

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

// countyPort is where boxes of a county find each other.
const countyPort = "7946"

func countyCommand() *cobra.Command {
	c := &cobra.Command{Use: "county", Short: "县级联网 / the county of boxes"}
	c.AddCommand(countyCreate(), countyToken(), countyStatus(), countyRemove(), countySeat(),
		countyVote("promote BOX", "给一台表决权 / let a box vote", true), countyVote("demote BOX", "取消一台的表决权 / remove a box's vote", false),
		countyTransfer(), countyAddress(), countyLevel(), countyCode(), countyRecover())
	return c
}

func countyCreate() *cobra.Command {
	var dir string
	var at control.Address
	c := &cobra.Command{
		Use:   "create",
		Short: "在县中心这台上建立县级联网 / create the county's network on this box",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				in := control.Founding{Listen: at.Listen, Addresses: at.Addresses}
				if len(in.Addresses) == 0 {
					in.Addresses = ownAddresses(in.Listen)
				}
				var code api.CountyCode
				if err := door.Call(c.Context(), "county-create", in, nil, &code); err != nil {
					return err
				}
				tell(c.OutOrStdout(), "县级联网已建立，乡镇从这里接入：%v", "the county is made; townships reach it at: %v", in.Addresses)
				printCode(c.OutOrStdout(), code)
				return printInviting(c, door, dir)
			})
		},
	}
	dataFlag(c, &dir)
	addressFlags(c, &at)
	return c
}

// countyAddress is for a box that joined as one that nobody dials and is to vote
// now, or to let others in.
func countyAddress() *cobra.Command {
	var dir string
	var in control.Address
	c := &cobra.Command{
		Use:   "address",
		Short: "让其他机器能接入本机（表决、开入网码前要有） / accept connections from other boxes, which voting and issuing tokens need",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error { return setAddress(c, door, in) })
		},
	}
	dataFlag(c, &dir)
	addressFlags(c, &in)
	return c
}

func addressFlags(c *cobra.Command, in *control.Address) {
	c.Flags().StringVar(&in.Listen, "listen", ":"+countyPort, "供其他机器接入本机的地址和端口 / address and port to listen on for other boxes")
	c.Flags().StringSliceVar(&in.Addresses, "address", nil, addressUsage)
}

const addressUsage = "其他机器从哪里找到本机（主机:端口）；不写则用本机的各个地址 / host:port that other boxes dial; by default this machine's addresses"

func setAddress(c *cobra.Command, door *control.Client, in control.Address) error {
	if len(in.Addresses) == 0 {
		in.Addresses = ownAddresses(in.Listen)
	}
	var now []string
	if err := door.Call(c.Context(), "county-address", in, nil, &now); err != nil {
		return err
	}
	tell(c.OutOrStdout(), "其他机器从这里接入：%s", "other boxes reach this one at: %s", strings.Join(now, " "))
	return nil
}

// ownAddresses are the machine's addresses with the port of listen, at most
// as many as a token carries.
func ownAddresses(listen string) (out []string) {
	host, port, err := net.SplitHostPort(listen)
	if err != nil || host != "" {
		return []string{listen}
	}
	all, err := net.InterfaceAddrs()
	if err != nil {
		return nil
	}
	for _, a := range all {
		if ip, ok := a.(*net.IPNet); ok && ip.IP.IsGlobalUnicast() && len(out) < 4 {
			out = append(out, net.JoinHostPort(ip.IP.String(), port))
		}
	}
	return out
}

func countyToken() *cobra.Command {
	var dir string
	var in control.Invitation
	c := &cobra.Command{
		Use:   "token",
		Short: "给一个乡镇开入网码 / issue a token with which one township joins",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				var t api.CountyToken
				if err := door.Call(c.Context(), "county-token", in, nil, &t); err != nil {
					return err
				}
				tell(c.OutOrStdout(), "入网码（限 %s 使用一次，%s 前有效）：\n\n%s\n", "token for %s, once, until %s:\n\n%s\n",
					t.Organisation, time.UnixMilli(t.Expires).Format(time.DateTime), t.Token)
				if in.Replace {
					tell(c.OutOrStdout(), "在没有做过首次设置的新机器上：\n  %s", "on a new box that is not set up:\n  %s",
						commandLine(packageDir, "join", "--replace", t.Token))
					return nil
				}
				tell(c.OutOrStdout(), "新机器：在首次设置页选“凭入网码加入县里”并粘贴\n已在使用的机器：\n  %s",
					"on a new box: paste it under \"Join with a token\" on the first-run page\non a box that is in use:\n  %s",
					commandLine(packageDir, "join", t.Token))
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().StringVar(&in.Organisation, "for", "", "该乡镇的单位代码 / organisation code of the township")
	c.Flags().DurationVar(&in.Life, "valid", 7*24*time.Hour, "入网码多久内有效 / how long the token can be used")
	c.Flags().BoolVar(&in.Replace, "replace", false, "该单位原来的机器已损坏，移出县级联网 / remove the organisation's dead box from the county")
	require(c, "for")
	return c
}

func joinCommand() *cobra.Command {
	var dir string
	var in control.Joining
	var replace bool
	c := &cobra.Command{
		Use:   "join TOKEN",
		Short: "加入县级联网，原有记录一并带入 / join the county with all records",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) (err error) {
			if replace {
				if in.Code, err = askCode(c); err != nil {
					return err
				}
			}
			if in.Token = args[0]; in.Listen != "" && len(in.Addresses) == 0 {
				in.Addresses = ownAddresses(in.Listen)
			}
			if err := callCounty(c, dir, "county-join", in,
				pick("已加入县级联网；原有记录在后台陆续上报", "the box has joined; earlier records follow in the background")); err != nil {
				return err
			}
			if !replace {
				tell(c.OutOrStdout(), "下一步：%s", "next: %s", commandLine(dir, "county status"))
				return nil
			}
			tell(c.OutOrStdout(), "原机的人员、事项和钥匙正在补收，进度见：%s\n收完后请立即制作本机的密钥封存单，否则不能备份：%s",
				"people, matters and keys of the old box are coming, see: %s\n"+
					"then make this box's emergency sheet at once, without it there are no backups: %s",
				commandLine(dir, "county status"), commandLine(dir, "new-sheet"))
			return nil
		},
	}
	dataFlag(c, &dir)
	c.Flags().BoolVar(&replace, "replace", false,
		"用这台新机器接替该单位损坏的机器，会询问县级联网恢复码 / replace the organisation's dead box; asks for the county's recovery code")
	c.Flags().StringVar(&in.Listen, "listen", "",
		"供其他机器接入本机的地址和端口，以后要有表决权时写 / address and port to listen on, if this box is to vote")
	c.Flags().StringSliceVar(&in.Addresses, "address", nil, addressUsage)
	return c
}

func countyStatus() *cobra.Command {
	var dir string
	var asJSON bool
	c := &cobra.Command{
		Use:   "status",
		Short: "县级联网状态 / show the county's status",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				if asJSON {
					door.Lang = "" // Programs get the same texts under every locale.
				}
				s, err := freshStatus(c.Context(), door, !asJSON)
				if err != nil {
					return err
				}
				if asJSON {
					e := json.NewEncoder(c.OutOrStdout())
					e.SetIndent("", "  ")
					return e.Encode(s)
				}
				err = printCounty(c.OutOrStdout(), s, dir)
				printCountySteps(c.OutOrStdout(), dir, s)
				return err
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().BoolVar(&asJSON, "json", false, "输出 JSON，供程序读取 / print JSON for programs")
	return c
}

func printCounty(out io.Writer, s api.County, dir string) error {
	if !s.Joined {
		tell(out, "本机未加入县级联网", "this box is in no county")
		printLevel(out, s, dir)
		return nil
	}
	fmt.Fprintln(out, s.State)
	switch {
	case s.Removed:
		tell(out, "可能已有新机接替，本地照常工作。要把这里写下的带回去：在县里用 county token --for 本单位 开入网码，再在本机执行最后一行的命令",
			"Another box may have taken its place, and it works on alone. To bring back what was written here: "+
				"make a token at the county (county token --for ORGANISATION), then run the command in the last line here")
	case s.CutOffSince > 0:
		tell(out, "自 %s 起，本地照常工作", "since %s, the box works on", clockOf(s.CutOffSince))
	case s.Leads != "" && votesMatter(s):
		tell(out, "由 %s 牵头", "%s leads", s.Leads)
	}
	for _, why := range []string{s.Halted, s.Problem} {
		if why != "" && !s.Well && !s.Removed {
			fmt.Fprintln(out, why)
		}
	}
	for _, problem := range s.RecoveryProblems {
		fmt.Fprintln(out, alarming(out, "!! "+problem))
	}
	fmt.Fprintln(out, s.Waits)
	if votesMatter(s) {
		tell(out, "有表决权的 %d 台，可坏 %d 台", "%d vote, %d of them may fail", s.Voters, s.Tolerance)
	}
	if s.CatchUpSeconds > 0 {
		left := time.Duration(s.CatchUpSeconds) * time.Second
		tell(out, "正在补收，按现在的速度还需约 %s；本地照常工作", "catching up, about %s at this pace; the box works on", left)
	}
	printEarlier(out, s.EarlierCodes)
	printLevel(out, s, dir)
	return printBoxes(out, s)
}

// alarming is a line in red on a terminal, and plain in files and pipes.
func alarming(out io.Writer, line string) string {
	if f, ok := out.(*os.File); ok && os.Getenv("NO_COLOR") == "" {
		if info, err := f.Stat(); err == nil && info.Mode()&os.ModeCharDevice != 0 {
			return "\x1b[1;31m" + line + "\x1b[0m"
		}
	}
	return line
}

// votesMatter is false while the county's own box is the only one that votes.
func votesMatter(s api.County) bool {
	return slices.ContainsFunc(s.Boxes, func(b api.CountyBox) bool { return b.Voter && b.Organisation != s.Organisation })
}

func roleOf(b api.CountyBox) string {
	switch {
	case b.Standing != "active":
		return pick("已移除", "removed")
	case b.Leads:
		return pick("牵头", "leads")
	case b.Voter:
		return pick("表决", "votes")
	}
	return pick("跟随", "follows")
}

func lineOf(b api.CountyBox) string {
	if b.Standing != "active" {
		return pick("已移除", "removed")
	}
	if b.Self {
		return pick("本机", "self")
	}
	if b.SecondInstance > 0 {
		return pick("两份在运行", "runs twice")
	}
	lines := map[string]string{"direct": pick("直连", "direct"), "hub": pick("经县中心", "hub"),
		"none": pick("不需要", "none"), "lost": pick("失联", "lost")}
	return lines[b.Route]
}

func clockOf(ms int64) string {
	if ms == 0 {
		return "—"
	}
	return time.UnixMilli(ms).Format("01-02 15:04:05")
}

func dayOf(ms int64) string {
	if ms == 0 {
		return "—"
	}
	return time.UnixMilli(ms).Format(time.DateOnly)
}

func countyRemove() *cobra.Command {
	var dir string
	var in control.Standing
	c := &cobra.Command{
		Use:   "remove BOX",
		Short: "把一台移出县级联网 / remove a box from the county",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			in.Box = args[0]
			return callCounty(c, dir, "county-remove", in, pick("已移出；它此前写下、尚未上报的仍会作为迟到件收进来", "removed; what it wrote before still comes in, late"))
		},
	}
	dataFlag(c, &dir)
	c.Flags().BoolVar(&in.Revoked, "revoke", false, "因故移出：县里还没有收到的内容一律不算 / also reject whatever the county has not yet received from it")
	return c
}

func countyVote(use, short string, votes bool) *cobra.Command {
	var dir string
	c := &cobra.Command{Use: use, Short: short, Args: cobra.ExactArgs(1), RunE: func(c *cobra.Command, args []string) error {
		return callCounty(c, dir, "county-vote", control.Standing{Box: args[0], Votes: votes}, pick("已办妥", "done"))
	}}
	dataFlag(c, &dir)
	return c
}

func countyTransfer() *cobra.Command {
	var dir string
	c := &cobra.Command{
		Use:   "transfer-leader BOX",
		Short: "停机前把牵头交给另一台 / hand the lead to another voter",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return callCounty(c, dir, "county-transfer", control.Standing{Box: args[0]}, pick("已交接", "done"))
		},
	}
	dataFlag(c, &dir)
	return c
}

func countyLevel() *cobra.Command {
	var dir string
	var in control.Raising
	c := &cobra.Command{
		Use:   "level N",
		Short: "不等七天，现在启用新一级规则 / bring newer rules into force now, without waiting seven days",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			n, err := strconv.ParseUint(args[0], 10, 16)
			if err != nil {
				return errorf("N 应是规则级别的数字，而不是 %q", "N must be the number of a rules level, not %q", args[0])
			}
			in.Level = uint16(n)
			return callCounty(c, dir, "county-level", in, pick("已启用", "in force"))
		},
	}
	dataFlag(c, &dir)
	c.Flags().BoolVar(&in.Insist, "force", false, "还有机器没有升级，仍然启用 / even if some boxes are not upgraded yet")
	c.AddCommand(countyLevelPostpone())
	return c
}

func countyLevelPostpone() *cobra.Command {
	var dir string
	c := &cobra.Command{
		Use:   "postpone",
		Short: "把自动启用推迟一周 / delay the automatic raise by one week",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				if err := door.Call(c.Context(), "county-level-postpone", struct{}{}, nil, &struct{}{}); err != nil {
					return err
				}
				s, err := freshStatus(c.Context(), door, false)
				printLevel(c.OutOrStdout(), s, dir)
				return err
			})
		},
	}
	dataFlag(c, &dir)
	return c
}

func countySeat() *cobra.Command {
	c := &cobra.Command{Use: "seat", Short: "席位 / seats"}
	var dir string
	move := &cobra.Command{
		Use:   "move ORGANISATION BOX",
		Short: "把一个单位的席位交给另一台 / give an organisation's seat to another box",
		Args:  cobra.ExactArgs(2),
		RunE: func(c *cobra.Command, args []string) error {
			seat := control.Standing{Custodian: args[0], Box: args[1]}
			moved := pick("席位已移交；原机未上报的会作为迟到件出现", "moved; what the old box had not sent comes in late")
			if err := callCounty(c, dir, "county-seat", seat, moved); err != nil {
				return err
			}
			return awaitServing(c, dir, seat, pick("该单位的人员和外部系统现在可以使用那台机器", "that box now serves its people and other systems"))
		},
	}
	standby := &cobra.Command{
		Use:   "standby ORGANISATION [BOX]",
		Short: "指定席位的备用机；不写 BOX 则取消 / name the standby box for a seat; without BOX, remove it",
		Args:  cobra.RangeArgs(1, 2),
		RunE: func(c *cobra.Command, args []string) error {
			in := control.Standing{Custodian: args[0]}
			if len(args) > 1 {
				in.Box = args[1]
			}
			done := pick("已取消备用机", "the seat has no standby now")
			if in.Box != "" {
				done = pick("已登记；原机损坏后，在备用机上执行：\n  ", "noted; when the box is dead, run at the standby:\n  ") +
					commandLine(packageDir, "county seat move", quoted(in.Custodian), quoted(in.Box))
			}
			return callCounty(c, dir, "county-standby", in, done)
		},
	}
	take := &cobra.Command{
		Use:   "take ORGANISATION",
		Short: "本机代管一个单位：接管席位，其人员可在本机登录 / stand in for an organisation whose box is dead",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			if err := throughDoor(c, dir, func(door *control.Client) error { // before anybody opens a sealed envelope
				return door.Call(c.Context(), "county-stand-in", control.Standing{Custodian: args[0]}, nil, &struct{}{})
			}); err != nil {
				return err
			}
			tell(c.OutOrStdout(), "注意：原机没来得及送到县里的编号，本机会再次使用。那些事项以后送到并被采纳时另行编号，请通知当事人",
				"note: numbers that the old box gave but never sent to the county are given again here. "+
					"If those matters arrive and are adopted, they get new numbers; tell their parties")
			code, err := askCode(c)
			if err != nil {
				return err
			}
			wait := pick("\n请稍候，服务要重新启动并整理数据", "\nplease wait while the service starts again and reads its data")
			if err := callCounty(c, dir, "county-stand-in", control.Standing{Custodian: args[0], Code: code}, wait); err != nil {
				return err
			}
			return awaitServing(c, dir, control.Standing{Custodian: args[0]},
				say("已接管；该单位的人员和外部系统现在可以使用本机，本机属于别的单位时用“用户名@%s”登录",
					"taken; this box now serves its people and other systems; on the box of another organisation they sign in as name@%s", args[0]))
		},
	}
	dataFlag(move, &dir)
	dataFlag(standby, &dir)
	dataFlag(take, &dir)
	c.AddCommand(move, standby, take)
	return c
}

func callCounty(c *cobra.Command, dir, tool string, in any, done string) error {
	return throughDoor(c, dir, func(door *control.Client) error {
		if err := door.Call(c.Context(), tool, in, nil, &struct{}{}); err != nil {
			return err
		}
		fmt.Fprintln(c.OutOrStdout(), done)
		return nil
	})
}
