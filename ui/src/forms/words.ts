import { dictionary } from '../shared/i18n'

export const t = dictionary({
  taken: { zh: '已办理：{what}', en: 'Done: {what}' },
  sentTo: { zh: '已交{unit}', en: 'Dispatched to {unit}' },
  waiting: { zh: '{what}已存在手机里，有信号后发出', en: '{what} is saved on this phone and goes out when there is a signal' },
  undone: { zh: '已撤销：{what}。已经看到的人请另行告知', en: 'Undone: {what}. Tell anyone who has already seen it' },
  notUndone: { zh: '没有撤销：{why}', en: 'Not undone: {why}' },
  notTaken: { zh: '没有办理：{why}', en: 'Not done: {why}' },
  unsure: { zh: '不确定是否已办理，请打开事项核对。{why}', en: 'It is not known whether this was done. Open the matter to check. {why}' },
  gone: { zh: '这件事项现在是“{state}”，承办：{holder}', en: 'The matter is now “{state}”, with {holder}' },
  onlyFirst: { zh: '已{first}。接下来的“{what}”', en: '“{first}” is done. Next, “{what}”. ' },
  both: { zh: '{first}并{what}', en: '{first}, then: {what}' },
  withDetails: { zh: '{what}：填写详情', en: '{what}: add details' },
})
