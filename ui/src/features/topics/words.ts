import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  topic: { zh: '事件小类', en: 'Topic' },
  fromWords: { zh: '按事由自动归类', en: 'From the words' },
  correct: { zh: '更正小类', en: 'Correct the topic' },
  shipped: { zh: '系统自带的权责清单', en: 'The list that comes with the system' },
  shippedWhy: {
    zh: '已经在用，按名称对应到本地站所。本单位自己登记的条目优先。和本地分工不一样的，请修改或停用。',
    en: 'It is in use, and finds your stations by their names. Your own entries come first. Change or turn off what differs here.',
  },
  lead: { zh: '推荐交给', en: 'Proposed unit' },
  status: { zh: '状态', en: 'Status' },
  village: { zh: '事发村（社区）', en: 'The village where it happened' },
  inUse: { zh: '在用', en: 'In use' },
  replaced: { zh: '按本单位的同名条目', en: 'Replaced by your entry' },
  off: { zh: '已停用', en: 'Off' },
  change: { zh: '修改', en: 'Change' },
  turnOff: { zh: '停用', en: 'Turn off' },
  turnOn: { zh: '启用', en: 'Turn on' },
})
