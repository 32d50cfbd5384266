import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  splitBy: { zh: '分组方式', en: 'Split by' },
  thisWeek: { zh: '本周{what}', en: '{what} this week' },
  few: { zh: '件数太少，不算百分比', en: 'Too few for a percentage' },
  county: { zh: '全县', en: 'The whole county' },
  where: { zh: '区域分布', en: 'Where the work is' },
  legend: { zh: '在办件数　▲ 其中超期　示意图，不是界线', en: 'open matters · ▲ overdue · schematic, no borders' },
  load: { zh: '在办 {open}，超期 {late}', en: '{open} open, {late} overdue' },
  unknown: { zh: '未联网', en: 'not connected' },
  whoLate: { zh: '超期单位', en: 'Who is late' },
  nobodyLate: { zh: '没有超期的事项', en: 'Nothing is overdue' },
  fresh: { zh: '3 天内', en: '≤ 3 days' },
  older: { zh: '4–7 天', en: '4–7 days' },
  oldest: { zh: '7 天以上', en: 'longer' },
  rising: { zh: '上升类别', en: 'Rising types' },
  againstFour: { zh: '近四周比前四周', en: 'four weeks against the four before' },
  quiet: { zh: '最近没有事项。这里的数字都从登记的事项算出，不用另填。', en: 'No recent matters. These figures come from the matters that are registered.' },
  nothingRises: { zh: '没有明显增多的类别', en: 'No type has clearly risen' },
  quality: { zh: '办理质效', en: 'Quality of work' },
  fourWeeks: { zh: '近四周', en: 'last four weeks' },
  when: { zh: '高发时段', en: 'Busiest hours' },
  mediators: { zh: '调解成功率', en: 'Mediation success' },
  quarter: { zh: '近三个月', en: 'last three months' },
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
  statistics: { zh: '统计类别', en: 'Statistics type' },
  elsewhere: {
    zh: '指标由{name}的系统管理员在启用新规则后添加。',
    en: 'The system administrator of {name} adds figures, once the newer rules are in force.',
  },
  adopt: { zh: '检查并采用', en: 'Check and adopt' },
  adopted: { zh: '已采用，以往的事项也会算进去。', en: 'Adopted. Earlier matters are counted too.' },
  example: { zh: '从示例开始', en: 'Begin with an example' },
})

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
