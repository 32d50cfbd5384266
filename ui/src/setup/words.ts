import { dictionary } from '../shared/i18n'

export const t = dictionary({
  'admins.howMany': { zh: '这台机器由几个人管理', en: 'How many people administer this box?' },
  'admins.one': { zh: '一个人', en: 'One' },
  'admins.three': { zh: '三个人，互相制约', en: 'Three, who check one another' },
  'admins.oneHint': {
    zh: '一个账号管全部设置和人员。每次开通账号、更改角色、重置密码，领导都看得到。以后可以再分给三个人；要过等保三级的，请现在就选三个人。',
    en: 'One login looks after all settings and people. Leaders see every account, role and password that it gives. ' +
      'The duties can be separated later. Choose three now if you must pass 等保 level 3.',
  },
  'admins.desk': { zh: '这个人也当值班员，接电话、派事项', en: 'This person also works the desk, taking calls and dispatching' },
  'director.who': { zh: '谁是综治中心主任', en: 'Who directs the centre?' },
  'director.admin': { zh: '就是这个人', en: 'This person' },
  'director.later': { zh: '别人，添加人员后再指定', en: 'Somebody else, named once the staff are in' },
  'director.nobody': { zh: '不设主任', en: 'Nobody' },
  'director.knows': {
    zh: '反映人是谁，只有值班员和主任知道。主任还能查看纠纷。',
    en: 'Only the duty officers and the director know who reported. The director also reads disputes.',
  },
  'admins.oneFactor': {
    zh: '首次登录时要用手机上的验证器应用设置两步验证，请事先装好。',
    en: 'The first sign-in sets up two-step verification with an authenticator app, so install one beforehand.',
  },
  'admins.userHint': { zh: '小写字母或数字', en: 'lower-case letters or digits' },
  'admins.samePerson': { zh: '同一个人兼任的，请在上面选“一个人”', en: 'For the same person, choose One above.' },
  'first.factor': { zh: '三名管理员须使用两步验证（建议）', en: 'Require two-step verification of the three administrators (recommended)' },
  'first.factorHint': {
    zh: '各人首次登录时用手机上的验证器应用设置，请事先装好。安全管理员以后可在“登录方式”页更改。',
    en: 'Each sets it up at the first sign-in with an authenticator app, so install one beforehand. ' +
      'The security administrator can change this under Ways to sign in.',
  },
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
    zh: '打印下面的密钥封存单后就可以关闭浏览器，本机会自己继续加入。是否完成可在“县级联网”页查看。',
    en: 'Print the emergency sheet below. You may then close the browser: the box goes on, and the page County says when it has joined.',
  },
  'first.villages': { zh: '{name}，现有 {n} 个村（社区）', en: '{name}, villages so far: {n}' },
  'office.level': { zh: '这台机器给谁用', en: 'Whose box is this?' },
  'office.township': { zh: '乡镇（街道）', en: 'A township’s' },
  'office.county': { zh: '县中心', en: 'The county’s' },
  'office.name.township': { zh: '如：枫桥镇', en: 'The township’s name, such as 枫桥镇' },
  'office.name.county': { zh: '如：诸暨市', en: 'The county’s name, such as 诸暨市' },
  'office.code': { zh: '单位代码（{n} 位）', en: 'Division code ({n} digits)' },
  'office.codeHint': {
    zh: '即统计用区划代码的前 {n} 位，可问本单位的统计员。以后不能更改。',
    en: 'The first {n} digits of the official code, which the office’s statistician knows. It cannot be changed later.',
  },
  'office.later.township': {
    zh: '不需要区划表。登录后把现成的村、站所和人员表格传上来即可。',
    en: 'You need no list of divisions. After signing in, upload your own sheets of villages, stations and staff.',
  },
  'office.later.county': {
    zh: '不需要区划表。各乡镇在给它开入网码时添加。',
    en: 'You need no list of divisions. Add each township when you give it its token.',
  },
  'office.codeShort': { zh: '请填满 {n} 位数字', en: 'Give all {n} digits.' },
  'office.clock': { zh: '本机要向时间服务器核对时间', en: 'This box checks its clock against a time server' },
  'office.special': { zh: '其他情况', en: 'Special cases' },
  'restore.hint': {
    zh: '原来的机器坏了或丢了时用。需要一份备份和它的密钥封存单。原来的机器必须保持关机。',
    en: 'For a box that is broken or lost. You need a backup and its emergency sheet. The old box must stay switched off.',
  },
  'restore.codeHint': { zh: '在本机终端执行 fengqiao setup-code 取得。', en: 'Run fengqiao setup-code at the terminal to get one.' },
  'restore.find': { zh: '查找备份', en: 'Find backups' },
  'restore.which': { zh: '恢复哪一份（最新的在前）', en: 'Which backup (newest first)' },
  'restore.none': {
    zh: '本机接上的盘里没有找到备份。请插上备份盘后重新查找，或从这台电脑上传。',
    en: 'No backup was found on the drives of the box. Plug in the backup drive and search again, or upload one from this computer.',
  },
  'restore.again': { zh: '重新查找', en: 'Search again' },
  'restore.upload': { zh: '或上传备份文件', en: 'Or upload a backup' },
  'restore.uploading': { zh: '正在上传，请不要关闭本页……', en: 'Uploading. Keep this page open…' },
  'restore.keyHint': {
    zh: '照密钥封存单第 1 项输入，以 AGE-S 开头。空格和大小写不限。',
    en: 'Type part 1 of the emergency sheet, which begins with AGE-S. Blanks and case do not matter.',
  },
  'restore.do': { zh: '恢复', en: 'Restore' },
  'restore.running': { zh: '正在核对并恢复，请不要关闭本页……', en: 'Checking and restoring. Keep this page open…' },
  'restore.done': { zh: '已恢复 {time} 的备份', en: 'The backup of {time} is restored' },
  'restore.next': {
    zh: '本机正在重新启动，数据多时需要几分钟。之后请系统管理员用原来的账号登录，在“运行状态”页逐项核对。',
    en:
      'The box is starting again, which takes some minutes with much data. The system administrator then signs in as before, ' +
      'and goes through the list on the page Health.',
  },
  'restore.certificate': {
    zh: '本机改用原来那台机器的根证书，装过它的电脑和手机不用重装。',
    en: 'The box now uses the root certificate of the old one. Computers and phones that have it need no new one.',
  },
  'sheet.restore': { zh: '机器坏了怎样恢复', en: 'How to restore on a new machine' },
  'sheet.install': { zh: '在新机器上装好安装包，插上备份盘，以 root 执行：', en: 'Install the package, plug in the backup drive, and run as root:' },
  'sheet.open': {
    zh: '用浏览器打开 https://新机器的地址:8443/setup，选“从备份恢复”，输入设置码和上面的密钥。',
    en: 'Open https://ADDRESS:8443/setup, choose “Restore a backup”, and enter the setup code and the key above.',
  },
  'sheet.review': {
    zh: '系统管理员用原来的账号登录，在“运行状态”页逐项核对。',
    en: 'The system administrator signs in as before and goes through the list on the page Health.',
  },
})
