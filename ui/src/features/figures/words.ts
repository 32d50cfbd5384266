import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  splitBy: { zh: '分组方式', en: 'Split by' },
  thisWeek: { zh: '本周{what}', en: '{what} this week' },
  few: { zh: '件数太少，不算百分比', en: 'Too few for a percentage' },
  county: { zh: '全县', en: 'The whole county' },
  whoLate: { zh: '超期单位', en: 'Who is late' },
  nobodyLate: { zh: '没有超期的事项', en: 'Nothing is overdue' },
  fresh: { zh: '3 天内', en: '≤ 3 days' },
  older: { zh: '4–7 天', en: '4–7 days' },
  oldest: { zh: '7 天以上', en: 'longer' },
  quiet: { zh: '最近没有事项。这里的数字都从登记的事项算出，不用另填。', en: 'No recent matters. These figures come from the matters that are registered.' },
  digest: { zh: '村和网格周报', en: 'Week of a village or grid' },
  figures: { zh: '全部指标', en: 'All figures' },
  earlier: { zh: '上一期', en: 'Earlier' },
  later: { zh: '下一期', en: 'Later' },
  findings: { zh: '需要提前布置', en: 'To look into now' },
  makeTask: { zh: '布置排查', en: 'Make a task' },
  taskMade: { zh: '已布置', en: 'Task made' },
  figure: { zh: '指标', en: 'Figure' },
  from: { zh: '从', en: 'From' },
  to: { zh: '到', en: 'To' },
  least: { zh: '基数不足 {n} 时只写件数', en: 'counts are shown where the base is below {n}' },
  township: { zh: '乡镇', en: 'Township' },
  unit: { zh: '单位', en: 'Unit' },
  village: { zh: '村（社区）', en: 'Village' },
  grid: { zh: '网格', en: 'Grid' },
  type: { zh: '类别', en: 'Type' },
  topic: { zh: '民生领域', en: 'Topic' },
  spot: { zh: '多发点', en: 'Hot spot' },
  hour: { zh: '时段', en: 'Hour' },
  person: { zh: '承办人', en: 'Handler' },
  source: { zh: '来源', en: 'Source' },
  village_topic: { zh: '村和问题', en: 'Village and topic' },
  statistics: { zh: '统计类别', en: 'Statistics type' },
  elsewhere: {
    zh: '指标由{name}的系统管理员添加。',
    en: 'The system administrator of {name} adds figures.',
  },
  'brief.all': { zh: '全部工作', en: 'All work' },
  'brief.open': { zh: '看简报', en: 'Open the brief' },
  'brief.span': { zh: '简报周期', en: 'Length of the period' },
  'brief.week': { zh: '周报', en: 'Week' },
  'brief.month': { zh: '月报', en: 'Month' },
  'brief.quarter': { zh: '季报', en: 'Quarter' },
  'brief.year': { zh: '年报', en: 'Year' },
  'brief.thisPeriod': { zh: '本期', en: 'This period' },
  'brief.channels': { zh: '来源', en: 'By channel' },
  'brief.topics': { zh: '主要问题', en: 'Main topics' },
  'brief.overdue': { zh: '超期事项', en: 'Overdue matters' },
  'brief.difficult': { zh: '疑难纠纷', en: 'Difficult disputes' },
  'brief.recurring': { zh: '反复出现', en: 'Keeps coming back' },
  'brief.supervised': { zh: '督办落实', en: 'Decisions and supervision' },
  'brief.noDecisions': { zh: '没有督办的事项', en: 'Nothing is supervised' },
  'brief.named': { zh: '列出 {n} 件', en: '{n} named here' },
  'brief.matter': { zh: '事项', en: 'Matter' },
  'brief.unit': { zh: '承办单位', en: 'Unit' },
  'brief.leader': { zh: '责任领导', en: 'Responsible leader' },
  'brief.late': { zh: '超期', en: 'Overdue' },
  'brief.progress': { zh: '进展', en: 'Progress' },
  'brief.notYours': { zh: '由领导督办', en: 'For a leader' },
  'brief.addDecision': { zh: '记下议定事项', en: 'Record a decision' },
  'brief.superviseOne': { zh: '督办：{what}', en: 'Supervise: {what}' },
  'brief.lookInto': { zh: '{what}问题反复出现，请查明原因，集中解决。', en: '{what} keeps coming back. Find the cause and deal with it.' },
  'brief.demand': { zh: '会上的要求', en: 'What the meeting demands' },
  'brief.centre': { zh: '综治中心', en: 'The centre' },
  'brief.answerWithin': { zh: '答复期限', en: 'Answer within' },
  'brief.1wd': { zh: '1 个工作日', en: '1 working day' },
  'brief.3wd': { zh: '3 个工作日', en: '3 working days' },
  'brief.5wd': { zh: '5 个工作日', en: '5 working days' },
  'brief.10wd': { zh: '10 个工作日', en: '10 working days' },
  'brief.30d': { zh: '30 天', en: '30 days' },
  'brief.decided': { zh: '已督办', en: 'Supervised' },
  'brief.atDesk': { zh: '已督办，等值班室交办', en: 'Supervised. The desk has yet to dispatch it.' },
  'brief.remarks': { zh: '点评和下一步工作', en: 'Remarks and next steps' },
  'brief.remarksHint': {
    zh: '会印在简报上，开会时也会上墙，请不要写群众的姓名和电话。周报写 200 字以内，一般仍是一页。',
    en: 'It is printed, and shown on the wall in the meeting, so name no citizen. Up to 200 characters usually keep a week on one sheet.',
  },
  'brief.earlierRemarks': { zh: '上一期的点评：{text}', en: 'Remarks on the period before: {text}' },
  'brief.write': { zh: '写点评', en: 'Write remarks' },
  'brief.save': { zh: '保存', en: 'Save' },
  'brief.show': { zh: '开会上墙', en: 'Show on the wall' },
  'brief.showNew': { zh: '新内容上墙', en: 'Show what is new' },
  'brief.endMeeting': { zh: '散会', en: 'End the meeting' },
  'brief.showHint': {
    zh: '值班室大屏改放这期简报，并显示下面的标题、督办要求和点评。',
    en: "The command room's wall turns to this brief, with the titles, demands and remarks below.",
  },
  'brief.shownUntil': { zh: '标题、督办要求和点评可在值班室大屏显示到 {time}。', en: "The command room's wall may show its words until {time}." },
  'brief.openWall': { zh: '在本机打开会议大屏', en: 'Open the meeting layout here' },
  'places.villages': { zh: '各村情况', en: 'By village' },
  'places.townships': { zh: '各乡镇情况', en: 'By township' },
  'places.now': { zh: '目前{what}', en: '{what} now' },
  'places.own': { zh: '{name}本级', en: '{name} itself' },
  'places.emergency': { zh: '特急', en: 'Emergency' },
  'places.yellow': { zh: '黄牌', en: 'Yellow cards' },
  'places.red': { zh: '红牌', en: 'Red cards' },
  'places.line': { zh: '联网', en: 'Line' },
  'places.live': { zh: '✓ 正常', en: '✓ Connected' },
  'places.silent': { zh: '▲ 失联 {span}，{time} 起', en: '▲ Cut off for {span}, since {time}' },
  'places.unknown': { zh: '— 未联网，没有数据', en: '— not connected, none known' },
  'places.phone': { zh: '电话 {phone}', en: 'Telephone {phone}' },
  'places.noPhone': { zh: '电话未登记，请在“组织机构”中填写', en: 'No telephone entered, see Organisations' },
  'places.waits': { zh: '，待送 {n} 项', en: ', {n} to send' },
  adopt: { zh: '检查并采用', en: 'Check and adopt' },
  adopted: { zh: '已采用，以往的事项也会算进去。', en: 'Adopted. Earlier matters are counted too.' },
  example: { zh: '从示例开始', en: 'Begin with an example' },
})

/** tones are the colours of the figures that should be zero. */
export const tones: Record<string, string> = { overdue: 'red', emergencies: 'red', awaiting: 'amber' }

export const example = `figures:
  - id: hotline
    title: {zh: 热线工单, en: Hotline tickets}
    says: {zh: 来源为 12345 热线的事件, en: Events from the 12345 hotline}
    kinds: [event]
    at: reported
    where: {field: source, in: [hotline]}
  - id: hotline_solved
    title: {zh: 热线已化解, en: Tickets solved}
    says: {zh: 热线工单中已化解的, en: Tickets that were solved}
    of: hotline
    where: {field: solved, in: ["true"]}
  - id: hotline_rate
    title: {zh: 热线解决率, en: Share solved}
    says: {zh: 已化解 ÷ 热线工单, en: Solved ÷ tickets}
    part: hotline_solved
    whole: hotline
    better: more
`
