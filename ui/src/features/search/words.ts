import { dictionary } from '../../shared/i18n'

export type Key = Parameters<typeof t>[0]
export const t = dictionary({
  'twin.ask': { zh: '请值班室并案', en: 'Ask the desk' },
  'twin.request': {
    zh: '别的渠道可能也有这件事。请在本页“可能重复”里对比，属实的并入本件，一并答复。',
    en: 'Another channel may have this complaint too. Compare it under “Possible duplicates”, and join it to this one if it is.',
  },
  'twin.asked': { zh: '已提醒值班室', en: 'The desk was alerted' },
  'twin.unreached': { zh: '没有提醒到，请打电话', en: 'Nobody was alerted. Telephone the desk.' },
  'merge.compare': { zh: '对比', en: 'Compare' },
  'merge.title': { zh: '是不是同一件事', en: 'Are they the same matter?' },
  'merge.field': { zh: '项目', en: 'Field' },
  'merge.reported': { zh: '上报时间', en: 'Reported' },
  'merge.state': { zh: '状态', en: 'State' },
  'merge.holder': { zh: '现由谁办', en: 'Handled by' },
  'merge.cannot': { zh: '这一件现在不能归并', en: 'This one cannot be merged now' },
  'merge.apart': { zh: '不是同一件', en: 'Not the same' },
})
