import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  letters: { zh: '已出具的文书', en: 'Letters issued' },
  review: { zh: '复查意见', en: 'Review opinion' },
  rereview: { zh: '复核意见', en: 'Re-review opinion' },
  theirs: { zh: '意见书由作出机关出具', en: 'That organ issues the letter' },
  proof: { zh: '送达回证', en: 'Proof of service' },
  served: { zh: '{day} 送达', en: 'Served on {day}' },
  servedHow: { zh: '{day} {how}送达', en: 'Served on {day}: {how}' },
  unserved: { zh: '未登记送达', en: 'No service entered' },
  serve: { zh: '登记送达', en: 'Enter the service' },
  serveLetter: { zh: '登记送达：{title}', en: 'Enter the service: {title}' },
})
