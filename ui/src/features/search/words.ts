import { dictionary } from '../../shared/i18n'

export type Key = Parameters<typeof t>[0]
export const t = dictionary({
  'merge.compare': { zh: '对比', en: 'Compare' },
  'merge.title': { zh: '是不是同一件事', en: 'Are they the same matter?' },
  'merge.field': { zh: '项目', en: 'Field' },
  'merge.reported': { zh: '上报时间', en: 'Reported' },
  'merge.state': { zh: '状态', en: 'State' },
  'merge.holder': { zh: '现由谁办', en: 'With' },
  'merge.cannot': { zh: '这一件现在不能归并', en: 'This one cannot be merged now' },
  'merge.apart': { zh: '不是同一件', en: 'Not the same' },
})
