import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  chase: { zh: '按单位催办', en: 'Chase by unit' },
  chaseAbout: { zh: '每个单位一条消息，超期的排在前面。', en: 'Each unit gets one message, with its overdue matters first.' },
  nothingOut: { zh: '各单位手上都没有未办完的事项', en: 'No unit has an open matter' },
  open: { zh: '在办 {n} 件', en: '{n} open' },
  overdue: { zh: '超期 {n} 件', en: '{n} overdue' },
  silent: { zh: '{n} 件没有回复，最早一件 {time} 交办', en: '{n} without an answer, the oldest since {time}' },
  allAnswered: { zh: '每件都回复过', en: 'It has answered on each' },
  chasedAt: { zh: '上次催办消息：{time} 复制', en: 'Last chasing message copied at {time}' },
  notChased: { zh: '还没复制过催办消息', en: 'No chasing message copied yet' },
  late: { zh: '超期', en: 'overdue' },
  silentSince: { zh: '{time} 起没有回复', en: 'no answer since {time}' },
})
