import { dictionary } from '../i18n'

export const t = dictionary({
  'factor.scan': {
    zh: '1. 用手机上的验证器应用扫描二维码。支持 TOTP 动态码的都可以，不需要联网。',
    en: '1. Scan this with an authenticator app on your phone. Any TOTP app will do, and none needs a network.',
  },
  'factor.qr': { zh: '验证器用的二维码', en: 'QR code for the authenticator app' },
  'factor.type': { zh: '不能扫码时，在验证器里手动输入密钥：', en: 'If you cannot scan it, enter this key in the app:' },
  'factor.copy': { zh: '复制', en: 'Copy' },
  'factor.copied': { zh: '已复制', en: 'Copied' },
  'factor.notCopied': { zh: '没能复制，请手动抄写', en: 'It could not be copied. Write it down.' },
  'factor.code': { zh: '2. 输入验证器显示的 6 位动态码', en: '2. Enter the six digits that the app shows' },
  'factor.confirm': { zh: '启用', en: 'Turn on' },
  'factor.codes': { zh: '备用码', en: 'Recovery codes' },
  'factor.codesHint': {
    zh: '手机丢了或时钟不准时，用备用码代替动态码。每个只能用一次，以前的备用码已作废。只显示这一次，请抄下或保存，不要和手机放在一起。',
    en: 'Use one in place of the app\'s code when your phone is lost or a clock is wrong. Each works once, and earlier ones no longer ' +
      'work. They are shown only now: write them down or save them, apart from your phone.',
  },
  'factor.kept': { zh: '我已保存好备用码', en: 'I have saved these codes' },
  'factor.done': { zh: '完成', en: 'Done' },
})
