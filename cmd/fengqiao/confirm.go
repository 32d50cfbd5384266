package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node/unstable/control"
)

// accessTitles name the kinds of access that the administrator is asked about.
var accessTitles = map[string]string{"keys": pick("密钥", "key"), "displays": pick("大屏", "display"), "codes": pick("应急码", "emergency codes")}

func backupConfirm() *cobra.Command {
	var dir string
	var keepAll bool
	var answer control.RestoreAnswer
	c := &cobra.Command{
		Use:   "confirm",
		Short: "恢复以后，确认哪些密钥、大屏和应急码仍然有效 / after a restore, confirm which keys, displays and emergency codes are still valid",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				if !keepAll && len(answer.Revoke) == 0 {
					var review control.RestoreReview
					if err := door.Call(c.Context(), "review-restore", nil, nil, &review); err != nil {
						return err
					}
					printQuestion(c.OutOrStdout(), dir, review)
					return nil
				}
				if err := door.Call(c.Context(), "answer-restore", answer, nil, &struct{}{}); err != nil {
					return err
				}
				if len(answer.Revoke) > 0 {
					tell(c.OutOrStdout(), "已作废：%s", "revoked: %s", strings.Join(answer.Revoke, " "))
				}
				if slices.Contains(answer.Revoke, "break-glass") {
					tell(c.OutOrStdout(), "请制作新的应急码：%s", "make new emergency codes: %s", commandLine(dir, "new-sheet"))
				}
				tell(c.OutOrStdout(), "未作废的都已确认有效", "all that was not revoked is confirmed")
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().StringSliceVar(&answer.Revoke, "revoke", nil, "作废这些编号，确认其余的 / revoke these ids, and confirm the others")
	c.Flags().BoolVar(&keepAll, "keep-all", false, "全部仍然有效 / confirm all of them")
	c.MarkFlagsMutuallyExclusive("revoke", "keep-all")
	return c
}

func printQuestion(out io.Writer, dir string, review control.RestoreReview) {
	var lines []string
	for _, kind := range review.Revived {
		for i, id := range kind.IDs {
			lines = append(lines, fmt.Sprintf("  %s  %s: %s", id, accessTitles[kind.ID], kind.Names[i]))
		}
	}
	switch {
	case len(lines) == 0:
		tell(out, "没有要确认的", "there is nothing to confirm")
		return
	case review.CaughtUp:
		tell(out, "已与县里同步。只有吊销时没有送到县里的，才需要再作废。",
			"The box has caught up with its county. Revoke only those whose revocation never reached it.")
	default:
		tell(out, "下面哪些仍然有效？回答之前，不向任何旧密钥送出数据。", "Which of these still hold? Until you answer, nothing is handed out to these keys.")
	}
	tell(out, "%s\n用其中一条回答：\n  %s\n  %s", "%s\nanswer with one of:\n  %s\n  %s", strings.Join(lines, "\n"),
		commandLine(dir, "backup confirm", "--revoke", "ID,ID"), commandLine(dir, "backup confirm", "--keep-all"))
}
