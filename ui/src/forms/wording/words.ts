import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  title: { zh: '给承办单位看的内容', en: 'What the unit reads' },
  follows: { zh: '随事由自动写出，可以修改。空着的，承办单位只看到小类和村', en: 'It follows the subject. If it is empty, the unit reads only topic and village' },
  failed: {
    zh: '没有取得建议，请自己写。空着的，承办单位只看到小类和村',
    en: 'No proposal came. Write it yourself, or the unit reads only topic and village',
  },
  only: { zh: '承办单位只看到这段话，它也会写进给单位的消息。', en: 'The unit reads only this. It also goes into the unit’s message.' },
  inMessage: { zh: '这段话会写进给单位的消息。', en: 'This goes into the unit’s message.' },
  check: { zh: '{concerns}。请修改或确认。', en: '{concerns}. Edit it, or confirm it.' },
  notSent: { zh: '还没有发出。', en: 'Not sent yet. ' },
  notRegistered: { zh: '还没有登记。', en: 'Not registered yet. ' },
  unseen: { zh: '这段话刚更新，请看一遍。', en: 'This text has just changed. Read it first.' },
  agreed: { zh: '已确认，照此发出。', en: 'Confirmed. It goes as it stands.' },
  edited: { zh: '已修改，照此发出。', en: 'Edited. It goes as it stands.' },
  behind: { zh: '反映的内容后来有改动，这段话没有跟着改。', en: 'The report has changed since you edited this.' },
  restore: { zh: '改回建议的内容', en: 'Use the proposal' },
  yes: { zh: '可以这样发', en: 'It may go' },
  send: { zh: '就这样发出', en: 'Send it as it is' },
  sendTo: { zh: '就这样交{unit}', en: 'Send it to {unit}' },
  contact: { zh: '来电人同意承办单位联系', en: 'The caller agrees to be contacted' },
  except: { zh: '（{unit}除外）', en: ' (not by {unit})' },
  exceptMany: { zh: '（提到的单位除外）', en: ' (not by units mentioned)' },
  noContact: { zh: '反映的内容提到了这个单位，不向其提供来电人', en: 'The report mentions this unit, so it gets no contact' },
})
