import { dictionary } from '../../shared/i18n'

export type Key = Parameters<typeof t>[0]
export const t = dictionary({
  'cases.title': { zh: '类案参考', en: 'Similar cases' },
  'cases.library': { zh: '典型案例和资料', en: 'Typical cases and library' },
  'cases.typical': { zh: '典型案例', en: 'Typical case' },
  'cases.days': { zh: '{n} 天办结', en: 'ended after {n} days' },
  'cases.sameDay': { zh: '当天办结', en: 'ended the same day' },
  'cases.amount': { zh: '协议金额 {n} 元', en: 'agreed on ¥{n}' },
  'cases.performed': { zh: '已履行', en: 'performed' },
  'cases.breached': { zh: '未履行', en: 'not performed' },
  'cases.shared': { zh: '相同之处', en: 'In common' },
  'cases.guides': { zh: '统一处置意见', en: 'Guidance on such matters' },
  'merge.compare': { zh: '对比', en: 'Compare' },
  'merge.title': { zh: '是不是同一件事', en: 'Are they the same matter?' },
  'merge.field': { zh: '项目', en: 'Field' },
  'merge.reported': { zh: '上报时间', en: 'Reported' },
  'merge.state': { zh: '状态', en: 'State' },
  'merge.holder': { zh: '现由谁办', en: 'With' },
  'merge.cannot': { zh: '这一件现在不能归并', en: 'This one cannot be merged now' },
  'merge.apart': { zh: '不是同一件', en: 'Not the same' },
})
