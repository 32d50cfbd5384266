package raising

import (
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
)

// reasons are told in this order. {} stands for the names of the boxes.
var reasons = []struct {
	Reason
	domain.Text
}{
	{olderCounty, domain.Text{
		ZH: "本机要与较早版本的机器联网，联网后再按全县的情况启用。不再联网的，请现在手动启用。",
		EN: "This box is to share a county with boxes of an earlier release, and waits for that county. " +
			"If it will stay alone, raise the level by hand."}},
	{restored, domain.Text{
		ZH: "本机刚从备份恢复，备份之后推迟过的请再推迟一次。管理员核对完或恢复满三日后才启用。",
		EN: "This box was just restored. If the raise was put off after the backup, put it off again. " +
			"It waits until an administrator has checked the restore, or for three days."}},
	{notUpgraded, domain.Text{ZH: "还没有升级：{}。", EN: "Not upgraded yet: {}."}},
	{silent, domain.Text{
		ZH: "联系不上：{}。请打电话问明；确实不再使用的机器，可以移出县级联网。",
		EN: "Cannot be reached: {}. Telephone and ask. A box that is no longer used can be removed from the county."}},
	{upgrading, domain.Text{ZH: "正在升级或退回：{}。", EN: "Installing a release or going back: {}."}},
	{clockUnsure, domain.Text{ZH: "时钟需要核对：{}。", EN: "The clock must be checked: {}."}},
}

func stamp(ms int64) string { return time.UnixMilli(ms).In(words.ChinaTime).Format("2006-01-02 15:04") }

// describe puts a plan into words. name gives the name of an organisation.
func describe(plan Plan, level uint16, now int64, governs bool, name func(string) string, lang string) *api.LevelPlan {
	final := level > envelope.BaselineLevel
	out := &api.LevelPlan{Level: level, At: plan.At, Waits: []api.LevelWait{}, MayPostpone: governs && final}
	for _, reason := range reasons {
		organisations := plan.Waits[reason.Reason]
		if len(organisations) == 0 {
			continue
		}
		var names []string
		for _, code := range organisations {
			names = append(names, name(code))
		}
		text := domain.Text{
			ZH: strings.Replace(reason.ZH, "{}", strings.Join(names, "、"), 1),
			EN: strings.Replace(reason.EN, "{}", strings.Join(names, ", "), 1),
		}
		out.Waits = append(out.Waits, api.LevelWait{Reason: string(reason.Reason), Organisations: organisations, Text: words.In(text, lang)})
	}
	var text domain.Text
	switch when := stamp(plan.At); {
	case len(plan.Waits) == 0:
		text = words.Format("第 %d 级规则将于 %s 自动启用。", "Rules level %d comes into force by itself on %s.", level, when)
	case plan.At <= now:
		text = words.Format("第 %d 级规则还在等待，条件一具备就会自动启用。",
			"Rules level %d comes into force by itself as soon as nothing holds it up.", level)
	default:
		text = words.Format("第 %d 级规则还在等待，条件具备后自动启用，最早在 %s。",
			"Rules level %d is waiting, and then comes into force by itself, on %s at the earliest.", level, when)
	}
	if final {
		text.ZH += "在此之前还能退回 0.5，此后不能再退回。"
		text.EN += " Until then a box can go back to 0.5; after that the upgrade cannot be taken back."
	} else {
		text.ZH += "在此之前，不能用链接或短信回复、撤回留言、更正事件小类；信访和法律援助的期限请以告知书为准。启用后仍能退回 0.5。"
		text.EN += " Until then, answers by link or text, withdrawing notes and correcting topics are off, " +
			"and the deadlines of petitions and legal aid are those of their letters. A box can still go back to 0.5 afterwards."
	}
	out.Text = words.In(text, lang)
	return out
}
