import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  allTownships: { zh: '发给全部乡镇（{n} 个）', en: 'Send to all {n} townships' },
})
