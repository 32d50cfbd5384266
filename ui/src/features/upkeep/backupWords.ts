import { dictionary } from '../../shared/i18n'

export type Key = Parameters<typeof t>[0]
export const t = dictionary({
  'copies.title': { zh: '各乡镇送来的备份', en: 'Backups of the townships' },
  'copies.of': { zh: '单位', en: 'Organisation' },
  'copies.made': { zh: '备份时间', en: 'Made' },
  'copies.size': { zh: '大小', en: 'Size' },
  'copies.file': { zh: '文件', en: 'File' },
  'copies.download': { zh: '下载', en: 'Download' },
  'copies.hint': {
    zh: '每台机器保留最新的一份，最长 180 天。只有该乡镇的密钥封存单能打开。下载的文件用完请删除。',
    en: 'The newest of each box is kept, for 180 days at most. Only the township’s emergency sheet opens it. Delete a download after use.',
  },
  'restored.title': { zh: '恢复以后要核对的事', en: 'What to check after the restore' },
  'restored.lead': {
    zh: '本机不知道 {time} 以后停用或吊销过什么，下面列出的现在都能使用。',
    en: 'The box does not know what was withdrawn after {time}. Everything listed here works now.',
  },
  'restored.comma': { zh: '、', en: ', ' },
  'restored.codes': { zh: '应急登录代码', en: 'Emergency codes' },
  'restored.oldSheet': {
    zh: '此后用过的代码可能又能用了。请在本机终端执行 fengqiao new-sheet 换一张密钥封存单；旧的留着打开以前的备份。',
    en: 'Codes used since then may work again. Run fengqiao new-sheet at the terminal, and keep the old sheet for older backups.',
  },
  'restored.newSheet': { zh: '已换新的密钥封存单，旧代码已作废。', en: 'There is a new emergency sheet, and the old codes have ended.' },
  'restored.accounts': { zh: '账号', en: 'Accounts' },
  'restored.accounts.todo': {
    zh: '此后停用过、改过权限或密码的，请安全管理员再办一次。',
    en: 'The security administrator repeats whatever was disabled since then, and any change of rights or passwords.',
  },
  'restored.keys': { zh: '外部系统的密钥', en: 'Keys of other systems' },
  'restored.keys.todo': { zh: '此后吊销或换发过的，请在“外部系统”再办一次。', en: 'Revoke or renew again those that were revoked or renewed since then.' },
  'restored.displays': { zh: '大屏', en: 'Displays' },
  'restored.displays.todo': { zh: '此后移除过的，请再移除一次。', en: 'Remove again those that were removed since then.' },
  'restored.erased': { zh: '已清除的事项', en: 'Erased matters' },
  'restored.erased.todo': {
    zh: '此后清除过个人信息的事项，请查看内容是否又在；在的话请重新提请清除。',
    en: 'Look whether matters that were erased since then have their content again, and if so ask for erasing again.',
  },
  'restored.numbers': { zh: '编号', en: 'Numbers' },
  'restored.gap': {
    zh: '每类编号自动跳过 {n} 个，以免与已经发出的重复。',
    en: 'Each series skips {n} numbers, so that those which were given out are not given again.',
  },
  'restored.backup': { zh: '每夜备份', en: 'Nightly backup' },
  'restored.backup.todo': {
    zh: '恢复以后不会自动继续，请系统管理员在本页重新设置。',
    en: 'It does not resume by itself. The system administrator sets it on this page.',
  },
  'restored.finish': { zh: '都已核对', en: 'All of it is checked' },
  'restored.sure': { zh: '各页上方的提示和这份清单将不再显示。', en: 'This list and the notice on every page will go.' },
})
