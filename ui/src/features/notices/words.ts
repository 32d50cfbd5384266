import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  groups: { zh: '分组', en: 'Groups' },
  group: { zh: '{title}（{n}）', en: '{title} ({n})' },
  'all.township': { zh: '全部乡镇', en: 'All townships' },
  'all.village': { zh: '全部村（社区）', en: 'All villages' },
  edit: { zh: '设置分组', en: 'Edit groups' },
  others: { zh: '这些人没有账号，收不到，请另行通知：{names}', en: 'These have no account and will not get it. Tell them yourself: {names}' },
})
