package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

func countyCode() *cobra.Command {
	var dir string
	c := &cobra.Command{
		Use:   "code",
		Short: "打印新的县级联网恢复码 / print a new recovery code of the county",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				var code api.CountyCode
				if err := door.Call(c.Context(), "county-code", struct{}{}, nil, &code); err != nil {
					return err
				}
				printCode(c.OutOrStdout(), code)
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	return c
}

func printCode(out io.Writer, code api.CountyCode) {
	tell(out, "\n县级联网恢复码（第 %d 版），共三张：\n\n    %s\n", "\nrecovery code of the county, number %d, on three sheets:\n\n    %s\n",
		code.Version, strings.Join(code.Sheets, "\n\n    "))
	tell(out, "请分别抄写或打印，由三个人各封存一张，与密钥封存单分开保管。任意两张合用才有效，单独一张没有用处。"+
		"多数表决机永久损坏、或替换乡镇机器时要用；系统不保存，丢了一张就用 county code 重新打印，旧的随之作废。\n",
		"Give each sheet to another person, sealed and apart from the emergency sheets. Any two together work, one alone is of no use. "+
			"They recover the county when most voters are lost for good, and replace a dead box. "+
			"Nobody else keeps them: when one is lost print new ones with \"county code\", which ends these.\n")
	printEarlier(out, code.Earlier)
}

// printEarlier says which older sheets are still needed, and for whom.
func printEarlier(out io.Writer, kept []api.CountyKept) {
	for _, k := range kept {
		tell(out, "请留好第 %d 版恢复码：%s 的机器接通以前，它的钥匙只有那一版能打开",
			"keep the sheets of number %d: until the box of %s is heard again they alone open its keys", k.Version, k.OrganisationName)
	}
}

func countyRecover() *cobra.Command {
	var dir string
	var dry, seat bool
	at := control.Address{Unless: true}
	c := &cobra.Command{
		Use:   "recover",
		Short: "多数表决机永久损坏后恢复县级联网 / recover the county after most voters are lost for good",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				var plan api.CountyRecovery
				if err := door.Call(c.Context(), "county-recover", control.Recovery{}, nil, &plan); err != nil {
					return err
				}
				if err := printPlan(c.OutOrStdout(), plan); err != nil || dry {
					return err
				}
				tell(c.OutOrStdout(), "只在确认缺席的机器不会再回来时继续", "go on only when you are sure that the missing boxes do not come back")
				ask := askCode
				if plan.NoCode {
					ask = askConsent
				}
				code, err := ask(c)
				if err != nil {
					return err
				}
				if err := door.Call(c.Context(), "county-recover", control.Recovery{Code: code, Seat: seat}, nil, &plan); err != nil {
					return err
				}
				if err := followRecovery(c, door, plan); err != nil || !seat {
					return err
				}
				if err := setAddress(c, door, at); err != nil { // townships joined through the box that is lost
					return err
				}
				return awaitSeat(c, door)
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().BoolVar(&dry, "dry-run", false, "只显示会怎样做，不改动 / only show what would be done")
	c.Flags().BoolVar(&seat, "seat", false, "县中心也损坏了：由这一台接过县里的席位 / also take the county's seat, if the county's own box is lost")
	addressFlags(c, &at)
	return c
}

// askCode reads two sheets of the county's recovery code from the terminal, so
// that they stand in no list of processes and no history of commands.
func askCode(c *cobra.Command) (string, error) {
	in, sheets := bufio.NewReader(c.InOrStdin()), make([]string, 2)
	for i := range sheets {
		fmt.Fprint(c.OutOrStdout(), say("县级联网恢复码，第 %d 个人的一张：", "recovery code of the county, sheet of person %d: ", i+1))
		line, err := in.ReadString('\n')
		if sheets[i] = strings.TrimSpace(line); sheets[i] == "" {
			return "", errors.Join(errorf("恢复码要两张，没有做任何改动", "the code takes two sheets, nothing was changed"), err)
		}
	}
	return strings.Join(sheets, "\n"), nil
}

// askConsent stands for askCode on the box of a county that never made a code.
func askConsent(c *cobra.Command) (string, error) {
	fmt.Fprint(c.OutOrStdout(), pick("本县没有恢复码，在县中心这台上不需要它；恢复后请立即执行 county code。按回车继续，Ctrl-C 退出：",
		"the county has no recovery code and its own box needs none; run \"county code\" right afterwards. Enter goes on, Ctrl-C leaves: "))
	line, err := bufio.NewReader(c.InOrStdin()).ReadString('\n')
	if answer := strings.ToLower(strings.TrimSpace(line)); err != nil || answer != "" && answer != "y" && answer != "yes" {
		return "", errors.Join(errorf("没有做任何改动", "nothing was changed"), err)
	}
	return "none", nil
}

func printPlan(out io.Writer, p api.CountyRecovery) error {
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	tell(w, "单位\t箱号\t县序\t待送", "organisation\tbox\thas the order up to\twaits")
	for _, r := range p.Reached {
		mark := ""
		if r.Origin == p.Survivor {
			mark = pick("  ← 从这台继续", "  ← the county goes on from here")
		}
		fmt.Fprintf(w, "%s %s\t%.8s\t%d\t%d%s\n", r.Organisation, r.Name, r.Origin, r.Applied, r.Waits, mark)
	}
	for _, r := range p.Missing {
		tell(w, "%s %s\t%.8s\t联系不到\t", "%s %s\t%.8s\tout of reach\t", r.Organisation, r.Name, r.Origin)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	tell(out, "将开始第 %d 代。缺席的机器以后回来会自动并入，它们写下的工作会补报。",
		"Generation %d would begin. Boxes that are missing move over when they come back, and what they wrote comes in.", p.Generation)
	if p.SeatLost {
		tell(out, "县中心这台也联系不到：如果它也损坏了，请加 --seat 由这台接管县席位。",
			"The county's own box is out of reach too: if it is lost, add --seat to take its seat.")
	}
	return nil
}

const followLimit = 2 * time.Minute

// awaitSeat waits until the county has agreed on its new seat: only then does
// this box let others in.
func awaitSeat(c *cobra.Command, door *control.Client) error {
	for end := time.Now().Add(followLimit); ; {
		var s api.County
		if err := door.Call(c.Context(), "county-status", struct{}{}, nil, &s); err != nil {
			return err
		}
		if s.Governs {
			tell(c.OutOrStdout(), "本机现在持有县席位", "this box has the county's seat now")
			return awaitServing(c, c.Flag("data").Value.String(), control.Standing{Custodian: s.Organisation},
				pick("县里的人员现在可以在本机登录", "the county's people can sign in here now"))
		}
		if time.Now().After(end) {
			return errorf("县席位还没有移到本机，请过几分钟再看 county status",
				"this box does not have the county's seat yet, look at county status in some minutes")
		}
		select {
		case <-time.After(time.Second / 4):
		case <-c.Context().Done():
			return c.Context().Err()
		}
	}
}

// followRecovery waits until the boxes that can be reached have moved over
// and said again what the order lacks, and reports.
func followRecovery(c *cobra.Command, door *control.Client, p api.CountyRecovery) error {
	out := c.OutOrStdout()
	again := map[string]uint64{} // operations that came in once more, by box
	moved := 0
	for end := time.Now().Add(followLimit); time.Now().Before(end); {
		var now []api.CountyReach
		if err := door.Call(c.Context(), "county-survey", struct{}{}, nil, &now); err == nil { // else this box is moving over itself
			waits := uint64(0)
			moved = 0
			for _, r := range now {
				if r.Generation == p.Generation {
					moved++
					waits += r.Waits
					again[r.Origin] = max(again[r.Origin], r.Waits)
				}
			}
			if moved >= len(p.Reached) && waits == 0 {
				break
			}
		}
		select {
		case <-time.After(time.Second):
		case <-c.Context().Done():
			return c.Context().Err()
		}
	}
	sum, boxes := uint64(0), 0
	for _, n := range again {
		if n > 0 {
			sum, boxes = sum+n, boxes+1
		}
	}
	tell(out, "县级联网已恢复到第 %d 代，从县序 %d 继续；%d 台已并入，共 %d 台；补报了 %d 项，来自 %d 台。",
		"The county goes on in generation %d from place %d; %d of %d boxes have moved over; %d operations of %d boxes came in again.",
		p.Generation, p.Reached[0].Applied, moved, len(p.Reached), sum, boxes)
	printVotes(out, c.Flag("data").Value.String(), p)
	return nil
}

// printVotes says which box votes after a recovery. Votes can be changed only there, since it leads.
func printVotes(out io.Writer, dir string, p api.CountyRecovery) {
	voter := p.Reached[0]
	tell(out, "现在只有%s（%.8s）一台有表决权，由它牵头", "only %s (%.8s) votes now, and it leads", voter.Name, voter.Origin)
	isCounty := func(r api.CountyReach) bool { return len(r.Organisation) == 6 }
	if at := slices.IndexFunc(p.Reached, isCounty); at > 0 && !p.SeatLost {
		tell(out, "县中心没有表决权了。要交回，请在%s的机器上执行：", "the county's box has lost its vote. To give it back, run on the box of %s:", voter.Name)
		fmt.Fprintf(out, "  fengqiao county promote %.8s\n  fengqiao county transfer-leader %.8[1]s\n", p.Reached[at].Origin)
		tell(out, "再在县中心执行：\n  fengqiao county demote %.8s", "then on the county's box:\n  fengqiao county demote %.8s", voter.Origin)
		return
	}
	tell(out, "请尽快在那一台上再给两台表决权（BOX 换成单位代码）：%s", "on that box, let two more vote soon, with their codes as BOX: %s",
		commandLine(dir, "county promote", "BOX"))
}
