// These load with the forms, which the phone's first page does without.
import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  'ask.danger': { zh: '现在有人遇险吗？不回答就提交，值班室会响铃。', en: 'Is somebody in danger now? Unless you say no, the desk’s alarm rings.' },
  'accused.danger': { zh: '提交后值班室会响铃。', en: 'The desk’s alarm rings when you send this.' },
  'no.danger': { zh: '没有人遇险', en: 'Nobody is in danger' },
  'denied.danger': { zh: '您已确认没有人遇险，提交时记录在案。', en: 'You said that nobody is in danger. That is recorded when you send this.' },
  'ask.accusation': {
    zh: '这是举报吗？不回答就提交，这一件先保密，交值班室确认。',
    en: 'Is this an accusation? Unless you say no, the report is held for the desk.',
  },
  'accused.accusation': {
    zh: '这一件像是举报，并且提到了您或您的单位，提交后先保密，交值班室确认。',
    en: 'This reads as an accusation that mentions you or your office. It is held for the desk.',
  },
  'no.accusation': { zh: '不是举报', en: 'It is no accusation' },
  'denied.accusation': { zh: '您已确认这不是举报，提交时记录在案。', en: 'You said that this is no accusation. That is recorded when you send it.' },
  danger: {
    zh: '可能有人正处在危险中。请问清是否已打 110、119 或 120。',
    en: 'Somebody may be in danger now. Ask whether police (110), fire (119) or ambulance (120) were called.',
  },
  presumed: { zh: '登记后即为特急。不是险情，请另选紧急程度。', en: 'This is registered as an emergency, unless you choose another urgency.' },
  raise: { zh: '按特急办理', en: 'Treat it as an emergency' },
  cryFirst: { zh: '有人遇险？不用填完，按特急上报', en: 'Somebody in danger? Report an emergency now' },
  wordsFirst: { zh: '有人遇险？不用填完，先发出这段话', en: 'Somebody in danger? Send these words now' },
  wordsNoted: { zh: '这段话已记入事项，这一步还没有办理。', en: 'These words are on the matter now. The step is not done yet.' },
  wordsWait: {
    zh: '这段话存在手机里，有信号后发出。有人遇险请直接打电话。',
    en: 'These words are saved on this phone, and go out when there is a signal. If somebody is in danger, telephone.',
  },
  answerAgain: { zh: '重新回答', en: 'Answer again' },
})
