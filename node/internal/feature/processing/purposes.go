package processing

// about says what the catalogue cannot: why a kind is kept. Readers and retention are given only where they do not follow from the kind.
type about struct{ purpose, ground, readers, kept string }

// The grounds of 个人信息保护法 13.
const (
	byConsent    = "《个人信息保护法》第十三条第一款第一项（本人同意）"
	byEmployment = "《个人信息保护法》第十三条第一款第二项（人力资源管理）"
	byDuty       = "《个人信息保护法》第十三条第一款第三项（履行法定职责）"
	inEmergency  = byDuty + "；《突发事件应对法》"
	inMediation  = byDuty + "；《人民调解法》"
)

// purposes has every shipped kind that holds personal data, which a test checks. A township's own kinds get blank lines.
var purposes = map[string]about{
	"event":      {purpose: "受理、分派和办理群众反映及巡查发现的事件，并答复反映人", ground: byDuty},
	"mediation":  {purpose: "调解民间纠纷，制作调解协议和卷宗", ground: inMediation},
	"petition":   {purpose: "登记、转送、办理和答复信访事项", ground: byDuty + "；《信访工作条例》"},
	"incident":   {purpose: "组织突发事件的应急处置", ground: inEmergency},
	"hazard":     {purpose: "排查安全隐患并督促整改", ground: byDuty + "；《安全生产法》"},
	"legal_aid":  {purpose: "接收和转交法律援助申请", ground: byDuty + "；《法律援助法》"},
	"errand":     {purpose: "受群众委托代办事项", ground: byConsent},
	"project":    {purpose: "推进项目并处理相关问题", ground: byDuty},
	"reply":      {purpose: "核实情况并作出回应", ground: byDuty},
	"self_check": {purpose: "检查本中心的工作", ground: byDuty},
	"notice":     {purpose: "发布通知并确认收到", ground: byDuty},

	"data_request": {purpose: "办理本人查阅、更正、删除个人信息的申请", ground: byDuty, kept: "办结 180 天后由本机清除"},

	"account":  {purpose: "识别工作人员，分配权限，联系本人", ground: byEmployment},
	"shift":    {purpose: "安排值班和交接班", ground: byEmployment},
	"duty_log": {purpose: "记录值班期间的来电和处理情况", ground: byDuty},
	"callout":  {purpose: "紧急召集人员并记录应答", ground: inEmergency},
	"check_in": {purpose: "记录巡查、走访和排查", ground: byDuty},

	"danger_zone": {purpose: "掌握危险区住户，以便预警和转移", ground: inEmergency},
	"evacuation": {purpose: "逐户确认人员转移", ground: inEmergency, readers: "负责该名单的人员、值班人员和领导",
		kept: "应急处置结束 30 天后由本机清除"},
	"force":       {purpose: "联系和调动应急队伍", ground: inEmergency},
	"shelter":     {purpose: "联系避灾安置场所", ground: inEmergency},
	"site":        {purpose: "联系企业和重点场所，开展安全检查", ground: byDuty},
	"goods":       {purpose: "登记重点物品和瓶装燃气，开展安全检查", ground: byDuty},
	"camera":      {purpose: "应急处置时查看现场，联系点位的管理人", ground: byDuty},
	"sensor":      {purpose: "设备报警时联系现场人员", ground: byDuty},
	"covenant":    {purpose: "记录村规民约，联系有关人员", ground: byDuty},
	"grid_team":   {purpose: "联系网格和组团服务人员", ground: byDuty},
	"proxy_point": {purpose: "联系代办员", ground: byDuty},
	"committee":   {purpose: "联系调解委员会", ground: inMediation},
	"mediator":    {purpose: "管理和选派调解员", ground: inMediation},
	"case_digest": {purpose: "供全县调解员查阅隐去姓名的案件摘要", ground: inMediation},
	"file_copy": {purpose: "向获准调阅的调解员提供卷宗", ground: inMediation, readers: "获准调阅的申请人",
		kept: "可调阅 30 天，随原案件清除"},
	"reward_list":  {purpose: "核算和发放奖补", ground: byDuty},
	"expert":       {purpose: "邀请专家、顾问和乡贤参与", ground: byConsent},
	"association":  {purpose: "联系社会组织和志愿队伍", ground: byConsent},
	"volunteer":    {purpose: "联系和组织志愿者", ground: byConsent},
	"volunteering": {purpose: "记录志愿服务", ground: byConsent},
}
