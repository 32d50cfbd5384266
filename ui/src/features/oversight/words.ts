import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  'changes.hint': {
    zh: '本机由一人管理期间，谁能登录、有什么角色的每一次变动都列在这里。有不认识的账号或没人提过的重置，请查问。',
    en: 'While one person administers the box, every change to who can sign in, and with which roles, is listed here. ' +
      'Ask about an account that you do not know, or a reset that nobody mentioned.',
  },
  'changes.none': { zh: '本机一直由三个人分别管理，账号变动由审计管理员查看。', en: 'Three people administer this box, and its auditor reviews accounts.' },
  'changes.new': { zh: '新', en: 'New' },
  'changes.read': { zh: '已阅', en: 'Mark as read' },
  'duties.hint': {
    zh: '先给三个岗位各开一个账号，再由新的安全管理员登录，在本页收回原来那个账号的管理权限。在此之前一切照旧。',
    en: 'Make a login for each of the three posts. The new security administrator then signs in and, on this page, ' +
      'takes the administration from the present account. Nothing changes until then.',
  },
  'duties.separate': { zh: '三个岗位已由不同的账号担任。', en: 'The three posts are held by separate accounts.' },
  'duties.make': { zh: '开通账号', en: 'Make the login' },
  'duties.password': { zh: '用户名 {user}，初始密码 {password}。只显示这一次，请抄给本人。', en: 'User name {user}, first password {password}. Shown once.' },
  'duties.waits': { zh: '请新的安全管理员登录后打开本页，完成最后一步。', en: 'The new security administrator now signs in and opens this page.' },
  'duties.keepDesk': { zh: '收回 {name} 的管理权限，只当值班员', en: 'Leave {name} only the desk' },
  'duties.disable': { zh: '停用 {name} 兼任三职的账号', en: 'Disable the account with which {name} held all three' },
})
