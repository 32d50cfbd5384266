import { dictionary } from '../shared/i18n'

export const t = dictionary({
  'first.way': { zh: '怎样开始', en: 'How to begin' },
  'first.new': { zh: '新建一台', en: 'Set up a new box' },
  'first.restore': { zh: '从备份恢复', en: 'Restore a backup' },
  'first.join': { zh: '凭入网码加入县里', en: 'Join with a token' },
  'first.joinHint': {
    zh: '县中心已经给了入网码的乡镇只需填这一页。单位名称、各村和节假日都从县里取得。',
    en: 'A township that has a token from its county fills in only this page. Its name, villages and holidays come from the county.',
  },
  'first.submit': { zh: '完成设置并加入', en: 'Finish and join' },
  'first.joining': { zh: '正在加入县级联网…', en: 'Joining the county…' },
  'first.notJoined': {
    zh: '本机已完成设置，但还没有加入。请先打印下面的密钥封存单，再重试；也可以以后在“县级联网”页加入。',
    en: 'The box is set up but has not joined. Print the emergency sheet below, then try again, here or later on the page County.',
  },
  'first.villages': { zh: '{name}，现有 {n} 个村（社区）', en: '{name}, villages so far: {n}' },
})
