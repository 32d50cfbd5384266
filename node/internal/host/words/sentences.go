package words

import "github.com/fengqiao/fengqiao/node/domain"

// sentences say what people can do about the county's errors.
var sentences = map[string]domain.Text{
	"no_quorum": {
		ZH: "县里暂时无法达成一致（多数表决机不在线），没有做任何改动；线路恢复后再试",
		EN: "the county cannot agree at the moment (most voters are out of reach); nothing was changed, try again when the line is back",
	},
	"not_leader": {ZH: "现在由另一台牵头，请在牵头的一台上操作（见 county status）", EN: "another box leads; do this there (see county status)"},
	"county_full": {
		ZH: "县中心的磁盘已满，暂时收不进内容；那里腾出空间后自动送达",
		EN: "the disk of the county's box is full and takes nothing more; what waits goes there by itself once there is room",
	},
	"nobody_leads": {ZH: "联系不到牵头的一台", EN: "no box that leads can be reached"},
	"no_route":     {ZH: "线路不通", EN: "the line is down"},
	"newer":        {ZH: "县里已启用更新的版本，请升级本机程序", EN: "the county has gone on to a newer release, update this box"},
	"diverged":     {ZH: "本机与县里的数据不一致，请联系技术员", EN: "this box came to another state than the county, call the technician"},
	"unknown_outcome": {
		ZH: "结果未知：可能已经办成，请先看 county status 再决定是否重做",
		EN: "the outcome is not known: it may be done; look at county status before doing it again",
	},
	"alone": {
		ZH: "本机未加入县级联网：先用县里给的入网码执行 fengqiao join；县中心的机器执行 fengqiao county create",
		EN: "this box is in no county: join with a token of the county (fengqiao join), " +
			"or make the county on its own box (fengqiao county create)",
	},
	"member_already": {
		ZH: "本机已在县级联网中，不必再加入（现状见 fengqiao county status）",
		EN: "this box is in a county already and need not join (see fengqiao county status)",
	},
	"no_address": {
		ZH: "这台没有自己的地址，县中心停机时别的表决机找不到它：请先在那台上执行 fengqiao county address --listen :7946",
		EN: "the box has no address of its own, so other voters cannot find it when the county's box is down: " +
			"first run \"fengqiao county address --listen :7946\" on it",
	},
	"no_own_address": {
		ZH: "本机还没有供其他机器接入的地址，入网码里没有可写的：请先在本机执行 fengqiao county address --listen :7946",
		EN: "other boxes cannot dial this one yet, so a token would lead nowhere: " +
			"first run \"fengqiao county address --listen :7946\" here",
	},
	"no_authority": {
		ZH: "本机有县席位，但没有县级联网的发证钥匙，不能让别的机器入网，也不能打印恢复码：请在本机执行 fengqiao county seat take 县代码，要用现有的恢复码",
		EN: "this box has the county's seat but not its authority, so it lets nobody in and prints no code: " +
			"run \"fengqiao county seat take COUNTY\" here, which asks for the present recovery code",
	},
	"no_voter": {
		ZH: "这台没有表决权，不能牵头：请先执行 fengqiao county promote 给它表决权",
		EN: "the box does not vote, so it cannot lead; let it vote first (fengqiao county promote)",
	},
	"apart": {
		ZH: "请检查本机的网线和端口；如果县级联网已由另一台恢复或接替，请用那里开的入网码在本机执行 fengqiao join",
		EN: "look at this box's line and port; " +
			"if the county went on with another box meanwhile, run \"fengqiao join\" here with a token from there",
	},
	"set_up_already": {
		ZH: "本机已做过首次设置，有自己的人员，不能接替另一台，没有做任何改动。请用空的数据目录重新开始：fengqiao init，启动服务，不打开 /setup，直接 fengqiao join --replace",
		EN: "this box went through its first set-up and has people of its own, so it cannot take another one's place; " +
			"nothing was changed. Begin with an empty data directory: " +
			"fengqiao init, start the service, leave /setup alone and run \"fengqiao join --replace\"",
	},
	"only_voter": {
		ZH: "这是唯一有表决权的一台，取消后县里什么都定不下来，没有做任何改动：请先用 fengqiao county promote 给另一台表决权",
		EN: "this is the only box that votes; without it the county could agree on nothing, so nothing was changed. " +
			"First let another vote (fengqiao county promote)",
	},
	"no_seat": {
		ZH: "该单位还没有机器加入过县级联网，没有席位可移交，没有做任何改动：请核对单位代码；它的机器用 fengqiao county token --for 单位 开的入网码加入时，席位随之而来",
		EN: "no box of this organisation ever came into the county, so it has no seat to give, and nothing was changed. " +
			"Compare the code; the seat comes with its own box, which joins with a token (fengqiao county token --for ORGANISATION)",
	},
	"not_handed_on": {
		ZH: "对方没有及时接过牵头，现在仍由本机牵头；请过一会儿再试",
		EN: "the other box did not take the lead in time; this one still leads, try again in a while",
	},
	"drill": {
		ZH: "断网演练正在进行，到时线路自动恢复；要提前结束，请在该机上执行 fengqiao drill end",
		EN: "a planned outage is under way; the line comes back by itself, or at once with fengqiao drill end on that box",
	},
	"no_drill":     {ZH: "本机没有在演练", EN: "this box is on no drill"},
	"drill_length": {ZH: "演练时长须在 72 小时以内", EN: "a drill lasts 72 hours at most"},
	"old_boxes": {
		ZH: "还有机器不认识这一级规则（见 county status），请先升级它们；确要现在启用，加 --force，那些机器将停止接收县序，升级后自动补上",
		EN: "some boxes do not know these rules yet (see county status), update them first; " +
			"with --force they stop applying the county's order until they are updated",
	},
	"nothing_to_postpone": {ZH: "没有等待自动启用的规则级别", EN: "no rules level is waiting to come into force by itself"},
	"county_postpones":    {ZH: "请在县中心的机器上推迟", EN: "put it off on the county's box"},
	"baseline_not_postponed": {
		ZH: "第 5 级规则不能推迟；启用后仍能退回 0.5",
		EN: "rules level 5 cannot be put off; a box can still go back to 0.5 afterwards",
	},
	"clock_before_postponing": {
		ZH: "请先核对本机的时钟。核对之前，新规则不会自动启用",
		EN: "check this box's clock first; until then the level does not rise by itself",
	},
	"older_county": {
		ZH: "本机已用上新一级规则，县里还没有启用，本机的内容进不去，没有做任何改动；" +
			"请县里先升级各机，等新规则启用后再加入；启用时间见县里的“县级联网”页",
		EN: "this box uses newer rules than the county has in force, so its records could not come in; nothing was changed. " +
			"Upgrade the county's boxes, and join again once the rules are in force there. Its page County says when",
	},
	"no_answer":       {ZH: "入网码中的地址都没有应答，请检查线路和县中心的端口", EN: "no address in the token answers; check the line and the county's port"},
	"token_group":     {ZH: "这串码有一组打错了，请对照原文再输一遍", EN: "one group of the code is mistyped, compare it with the original"},
	"token_not_whole": {ZH: "这串码不完整，请从第一组到最后一组完整输入", EN: "the code is not whole; copy it from the first to the last group"},
	"token_unknown":   {ZH: "县中心没有开过这个入网码，请重新索取", EN: "the county never gave this token, ask for another"},
	"token_used":      {ZH: "这个入网码已被另一台用过，请重新索取", EN: "another box has used this token, ask for another"},
	"token_expired":   {ZH: "入网码已过期，请重新索取", EN: "the token has expired, ask for another"},
	"token_organisation": {
		ZH: "这个入网码是给别的单位的，请为本单位另开一个（在县里执行 fengqiao county token --for 本单位）",
		EN: "the token is for another organisation; make one for this one (at the county: fengqiao county token --for ORGANISATION)",
	},
	"self":         {ZH: "指的是本机自己，请写另一台", EN: "that is this very box, name another"},
	"other_county": {ZH: "对方属于另一个县级联网", EN: "the other side belongs to another county"},
	"not_member":   {ZH: "本机还不是成员，请先用入网码加入", EN: "this box is no member yet; join with a token"},
	"removed": {
		ZH: "本机已不在县级联网中，可能已有新机接替；本地照常工作。请在县里用 county token --for 本单位 开一个新入网码，在本机执行 fengqiao join，这里写下的就会一并带回",
		EN: "this box is out of the county, and another may have taken its place; it works on alone. With a new token " +
			"(county token --for ORGANISATION, at the county) run \"fengqiao join\" here, and all that was written comes along",
	},
	"second_instance": {
		ZH: "同一台机器有两份在运行，县里接通的是另一份：请停掉其中一份，另一份随后自动接通，两份写下的都会保留",
		EN: "this box runs twice, and the county hears the other one: stop one of the two; " +
			"the other comes in by itself, and what both wrote is kept",
	},
	"other_version": {ZH: "对方版本不同，请先升级", EN: "the other side is of another release, update first"},
	"too_many":      {ZH: "尝试太频繁，请稍后再试", EN: "too many tries, wait a while"},
	"agrees": {
		ZH: "县级联网还能达成一致，不需要恢复；刚断网时请等半分钟再看 county status",
		EN: "the county can still agree and needs no recovery; after a cut wait half a minute and look at county status",
	},
	"recovered": {
		ZH: "县级联网已经恢复过了，本机会自动并入，不能再恢复一次",
		EN: "the county was recovered already; this box moves over by itself, there is no second recovery",
	},
	"no_code": {
		ZH: "县中心从未打印过恢复码，只能在县中心的机器上办理；它已损坏的，先用备份恢复。乡镇照常工作",
		EN: "the county never printed a recovery code, so only its own box can do this; " +
			"if that is lost, restore it from its backup first. Townships work on",
	},
	"code_wrong": {
		ZH: "恢复码不对：请用最近一次打印的三张中的任意两张",
		EN: "the code does not fit: use any two of the three sheets that were printed last",
	},
	"no_escrow": {
		ZH: "县里没有该单位的钥匙（代码写错了，或者原机加入后还没来得及上交），没有做任何改动；请核对代码，或用它的备份恢复",
		EN: "the county has no keys of this organisation (the code is mistyped, " +
			"or its box never came to give them) and nothing was changed; compare the code, or restore the box from its backup",
	},
	"not_agreed": {
		ZH: "县里已商定的内容只能由有表决权的机器（通常是县中心）导出，也只认它的签名",
		EN: "what the county agreed on is handed on by a box that votes, most often the county's own; only its signature counts",
	},
	"other_generation": {
		ZH: "县级联网在断网期间恢复过，U 盘带不过来；请接通一次线路",
		EN: "the county was recovered while this box was cut off; that takes a line, once",
	},
	"catching_up": {ZH: "本机还在整理已有的数据，请过一会儿再试", EN: "this box is still reading what it has, try again in a moment"},
	"alive": {
		ZH: "该单位的机器还在线，不能当作损坏替换或代管；要移走席位用 fengqiao county seat move",
		EN: "the organisation's box is connected, so it is neither replaced nor stood in for as a dead one; " +
			"to move its seat use \"fengqiao county seat move\"",
	},
	"bad_address": {
		ZH: "地址不对，或端口已被占用：写成 主机:端口，一到四个，别的机器要能连到（--listen :7946 --address 10.1.2.3:7946）",
		EN: "not an address, or its port is taken: " +
			"write one to four as host:port that other boxes can dial (--listen :7946 --address 10.1.2.3:7946)",
	},
	"refused_seat_held": {
		ZH: "该单位已有另一台在用，本机不能作为第二台加入。如果那台已损坏：在县里执行 fengqiao county token --for 单位 --replace，再用一台没有做过首次设置的新机执行 fengqiao join --replace",
		EN: "the organisation has another box already, this one cannot come in beside it. " +
			"If that one is dead: at the county run \"fengqiao county token --for ORGANISATION --replace\", " +
			"then \"fengqiao join --replace\" on a box that was never set up",
	},
	"refused_joined_before": {
		ZH: "本机是用入网之前的备份恢复的，县里有它入网以后的工作，再次入网会把这些工作覆盖掉。请改用入网以后的备份恢复；" +
			"没有这样的备份，就在县里执行 fengqiao county token --for 单位 --replace，再用一台没有做过首次设置的新机执行 fengqiao join --replace",
		EN: "this box was restored from a backup that is older than its joining, and would overwrite its later work at the county. " +
			"Restore a newer backup. If there is none: at the county run \"fengqiao county token --for ORGANISATION --replace\", " +
			"then \"fengqiao join --replace\" on a box that was never set up",
	},
	"refused_not_allowed": {
		ZH: "只有持有县席位的一台可以这样做，通常是县中心的机器，请在那台上执行",
		EN: "only the box that holds the county's seat may do this, most often the county's own; run it there",
	},
	"refused_not_member": {
		ZH: "这台不是现有成员：先在县里用 fengqiao county token --for 单位 开入网码，在那台上执行 fengqiao join，再重试",
		EN: "the box is no member now: make a token at the county (fengqiao county token --for ORGANISATION), " +
			"run \"fengqiao join\" on that box, then try again",
	},
	"refused_term":      {ZH: "席位刚被移动过，请重新查看后再试", EN: "the seat has just been moved, look again"},
	"refused_no_change": {ZH: "已经是这样了", EN: "it is so already"},
}

var diskFull = domain.Text{
	ZH: "本机磁盘已满，还有内容没能重新写入；腾出空间后自动继续",
	EN: "this box's disk is full, and some of its work is still to be written again; it goes on by itself when there is room",
}
