// The present words for titles of shipped kinds, which cannot change because they are part of a kind's hash.
// The box has the same table in node/domain/reworded.go.
const rewordings = new Map([
  ['仍然属实', '核对无误'],
  ['来源系统期限', '热线答复期限'],
  ['维护当事人', '修改当事人'],
  ['地位', '身份'],
  ['事实回应', '舆情回应'],
  ['并入另一件', '归并另一件'],
  ['新建机构', '新建单位'],
  ['修改机构', '修改单位'],
  ['撤销机构', '撤销单位'],
  ['恢复机构', '恢复单位'],
  ['上报指挥室', '上报值班室'],
  ['办结待核实', '待核实'],
  ['当场办结登记', '当场处理登记'],
  ['已结案', '已办结'],
  ['自动结案', '自动办结'],
  ['激化风险报公安', '上报激化风险'],
  ['已报公安', '已上报激化风险'],
])

// The same where several steps or states have one Chinese title. The English title tells them apart.
const shared = [
  ['办结', 'Resolve', '报结果'],
  ['当场办结', 'Resolve on the spot', '当场处理'],
  ['当场办结', 'Resolved on the spot', '已当场处理'],
  ['核实通过', 'Verify', '核实结果'],
  ['核实通过', 'Verified', '待办结'],
  ['结案', 'Close', '办结'],
]

interface Title { zh: string; en: string }

const lookUp = (table: string[][], title: Title): string | undefined => table.find(([zh, en]) => zh === title.zh && en === title.en)?.[2]

export const reworded = (title: Title): string => lookUp(shared, title) ?? rewordings.get(title.zh) ?? title.zh

// The same for English titles of steps. The Chinese title tells equal English ones apart.
const english = [
  ['亮牌督办', 'Issue a card', 'Issue a warning card'],
  ['取消督办', 'Lift a card', 'Lift a warning card'],
  ['签收', 'Sign for', 'Sign for receipt'],
  ['阅知', 'Read', 'Mark as read'],
  ['领导批示', 'Instruct', 'Give an instruction'],
  ['抄告', 'Copy to', 'Send a copy'],
  ['反馈进展', 'Feedback', 'Report progress'],
  ['接续办理', 'Carried on', 'Imported while open'],
  ['并入另一件', 'Take another in', 'Merge another into this'],
  ['退出归并件', 'Release a merged one', 'Detach a merged matter'],
  ['退回移交', 'Return the offer', 'Decline the handover'],
  ['撤回移交', 'Withdraw the offer', 'Withdraw the handover'],
  ['转属地办理', 'Offered to where it happened', 'Hand over to the local office'],
  ['县级收回', 'Recall', 'Recall to the county'],
  ['转入现行规则', 'Restate', 'Apply the current rules'],
  ['仍然属实', 'Still right', 'Confirm as correct'],
  ['维护当事人', 'Parties', 'Edit the parties'],
  ['包案', 'Take in charge', 'Take personal charge'],
  ['查岗', 'Check the post', 'Check attendance'],
  ['启动响应', 'Activate', 'Start the response'],
  ['接收报告', 'Take the report', 'Acknowledge the report'],
  ['任务进展', 'Tasks', 'Update the tasks'],
  ['更新人数', 'People', 'Update the numbers'],
  ['调用资源', 'Resources', 'Assign resources'],
  ['终止响应', 'End', 'End the response'],
  ['激化风险报公安', 'Report the risk to the police', 'Report a risk of violence'],
  ['已报公安', 'Reported to the police', 'Risk of violence reported'],
  ['群众窗口', 'Public window', 'Portal'],
  ['企业在群众窗口先自查', 'Enterprises check themselves at the window', 'Enterprises check themselves on the portal'],
]

export const rewordedEnglish = (title: Title): string => lookUp(english, title) ?? title.en
