import { dictionary } from '../i18n'

export const t = dictionary({
  'first.title': { zh: '启用前的准备', en: 'Before the first day' },
  'first.count': { zh: '已完成 {done} 项，共 {all} 项', en: '{done} of {all} done' },
  'first.done': { zh: '已完成', en: 'Done' },
  'first.open': { zh: '未完成', en: 'To do' },
  'first.go': { zh: '去办理', en: 'Open the page' },
  'first.here': { zh: '就在本页', en: 'On this page' },
  'first.how': { zh: '怎样办理', en: 'How it is done' },
  'setting.offer': {
    zh: '全县通用：乡镇没有自己的设置时，就用这里的',
    en: 'Use across the county: townships without a setting of their own get this one',
  },
  'setting.empty': { zh: '县里还没有可以通用的设置，乡镇用的仍是各自的。', en: 'The county has nothing to give yet, so townships use their own.' },
  'setting.using': { zh: '已在使用：{names}', en: 'In use at: {names}' },
  'setting.others': { zh: '用自己的设置，或还没有取到：{names}', en: 'With their own, or not reached yet: {names}' },
  'setting.county': { zh: '现在用的是县里的设置', en: 'The county’s setting applies' },
  'setting.own': { zh: '现在用的是本单位自己的设置', en: 'This organisation’s own setting applies' },
  'setting.none': { zh: '县里没有统一设置。', en: 'The county has set none for all.' },
  'setting.coming': { zh: '正在从县中心取来……', en: 'Fetching the county’s…' },
  'setting.overrides': { zh: '在下面保存，就改用本单位自己的。', en: 'Saving below switches to this organisation’s own.' },
  'setting.useCounty': { zh: '改用县里的', en: 'Use the county’s' },
  'setting.useOwn': { zh: '改用本单位的', en: 'Use our own' },
  'setting.note.gateway': {
    zh: '乡镇的机器直接连接网关，费用计入这个账号；短信回复不会回到乡镇。',
    en: 'Townships’ boxes reach the gateway themselves and send on this account. Replies do not come back to them.',
  },
  'setting.note.signin': {
    zh: '登录服务器上的用户可以进入每个乡镇的同名账号（管理员除外），请先确认全县用户名不重复；OpenID 还要登记各乡镇的回调地址。',
    en:
      'A user of the server opens the account of that name in every township, administrators excepted, so make sure that user ' +
      'names are unique in the county. An OpenID provider also needs each township’s return address.',
  },
  'setting.note.clock': { zh: '请填写各乡镇都能连到的时间服务器。', en: 'Name a time server that every township reaches.' },
  'setting.note.syslog': { zh: '各乡镇的机器直接连接这台服务器。', en: 'Each township’s box connects to this server itself.' },
  'setting.note.basemap': {
    zh: '底图经现有线路传给乡镇，应当覆盖全县。',
    en: 'The map travels over the existing lines, and should cover the whole county.',
  },
  'setting.note.window': {
    zh: '乡镇不用接入码，自动接入这个窗口；取消后，已接入的仍然保持。',
    en: 'Townships connect to this portal without an invitation. Those that did stay connected if you switch this off.',
  },
})
