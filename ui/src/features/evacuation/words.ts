import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  title: { zh: '人员转移', en: 'Evacuation' },
  progress: { zh: '已转移 {people} 人，还有 {left} 户', en: '{people} people evacuated, {left} households left' },
  goTo: { zh: '转移到 {shelter}', en: 'They go to {shelter}' },
  people: { zh: '{n} 人', en: '{n} people' },
  count: { zh: '实际转移人数', en: 'People who left' },
  others: { zh: '名单外人员', en: 'Not on the list' },
  'state.moved': { zh: '已转移', en: 'Evacuated' },
  'state.away': { zh: '不在家', en: 'Not at home' },
  'state.refused': { zh: '不肯走', en: 'Refuses' },
  refusing: { zh: '{n} 户不肯走', en: '{n} refuse to leave' },
  unsent: { zh: '待发送', en: 'Not sent yet' },
  zones: { zh: '要转移哪些危险区', en: 'Which zones are evacuated' },
  zone: { zh: '{village} {title}（{n} 户）', en: '{village}: {title} ({n} households)' },
  begin: { zh: '组织转移', en: 'Begin the evacuation' },
  purpose: { zh: '名单只用于这次转移，响应终止 30 天后自动清除。', en: 'The list serves this evacuation alone, and is erased 30 days after the response.' },
  gone: { zh: '这次转移已经结束。', en: 'This evacuation has ended.' },
})
