import { dictionary } from '../../../shared/i18n'

export const t = dictionary({
  inForce: { zh: '现行预警：', en: 'In force: ' },
  more: { zh: '另有 {n} 条', en: 'and {n} more' },
  since: { zh: '{time} 收到', en: 'Received {time}' },
  until: { zh: '有效至 {time}', en: 'valid until {time}' },
})
