import { afterEach, describe, expect, it } from 'vitest'
import { allViews, isHidden } from '../../list/views'
import { pages } from '../../shared/features'
import { useModules } from '../../shared/stores/modules'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import type { Catalogue, Session } from '../../shared/types'
import { destinations, fitting, isNamed } from './commands'
import { currentOf, homeOf, isMain, menuOf, whereIs } from './nav'

const business = [
  'grid_member', 'village_cadre', 'mediator', 'duty_officer', 'station_officer', 'leader', 'justice_officer', 'petition_officer',
  'county_officer',
]
const administrators = ['system_admin', 'security_admin', 'audit_admin']
/** Every set of roles that one account may hold. */
const everybody = [
  ...Array.from({ length: 2 ** business.length - 1 }, (_, n) => business.filter((_, bit) => (n + 1) & (1 << bit))),
  ...administrators.map((role) => [role]),
  administrators,
  [...administrators, 'duty_officer'],
]

function signIn(roles: string[], county = false) {
  const who = useSession()
  who.session = { grants: roles.map((role) => ({ role })), box: { county }, user: { id: 'u' } } as Session
  return who
}
const addresses = (roles: string[], county = false) =>
  menuOf(signIn(roles, county)).flatMap((place) => [...place.tabs, ...place.unlisted]).map((entry) => entry.to)

describe('the menu', { timeout: 60_000 }, () => {
  it('has at most seven places, whatever roles a person holds', () => {
    for (const roles of everybody)
      for (const county of [false, true]) expect(menuOf(signIn(roles, county)).filter(isMain).length, roles.join()).toBeLessThanOrEqual(7)
  })
  it('takes no page from a person who gets a further role', () => {
    // An administrator has pages of their own for other systems and the portal.
    const same = (address: string) => (address === '/' ? '/workbench' : address.replace(/^\/admin(?=\/(systems|window))/, ''))
    const ofRole = new Map([...business, ...administrators].map((role) => [role, addresses([role], true).map(same)]))
    for (const roles of everybody.filter((held) => held.length > 1)) {
      const offered = addresses(roles, true).map(same)
      expect(roles.flatMap((role) => ofRole.get(role)!).filter((address) => !offered.includes(address)), roles.join()).toEqual([])
    }
  })
  it('has a place for every page that names its readers', () => {
    for (const role of [...business, ...administrators]) {
      const offered = addresses([role], true)
      const allowed = pages.filter((page) => page.at.length && page.may?.(useSession())).map((page) => `/${page.path}`)
      expect(allowed.filter((address) => !offered.includes(address)), role).toEqual([])
    }
  })
  it('shows the county only where there is one, or to the administrator who would join it', () => {
    for (const role of [...business, ...administrators]) {
      const ofCounty = addresses([role]).filter((address) => /county|archive|decisions/.test(address))
      expect(ofCounty, role).toEqual(role === 'system_admin' ? ['/admin/county'] : [])
    }
    expect(addresses(['leader'], true)).toEqual(expect.arrayContaining(['/admin/county', '/archive']))
  })
  it('offers somebody on the roster the duty pages, and none that the box refuses them', () => {
    const who = signIn(['station_officer', 'duty_officer'], true)
    who.session!.grants[1].shift = 'tonight'
    const offered = menuOf(who).flatMap((place) => [...place.tabs, ...place.unlisted]).map((entry) => entry.to)
    expect(offered).toContain('/duty')
    expect(offered.filter((address) => /import|systems|window|modules|displays|admin\/county/.test(address))).toEqual([])
  })
  it('starts each role at its home', () => {
    const homes = ['duty_officer', 'leader', ...administrators].map((role) => homeOf(signIn([role])))
    expect(homes).toEqual(['/', '/brief', '/admin/health', '/admin/accounts', '/admin/audit'])
  })
  it('finds the place and tab of an address', () => {
    const menu = menuOf(signIn(['duty_officer']))
    const found = (address: string) => `${whereIs(menu, address)?.place.id} ${whereIs(menu, address)?.tab?.to}`
    expect(['/', '/workbench', '/duty', '/duty/now', '/reports/2026-11', '/import?kind=x', '/r/1'].map(found)).toEqual([
      'workbench /', 'workbench /', 'duty /duty/now', 'duty /duty/now', 'figures /reports', 'matters undefined', 'undefined undefined',
    ])
    const views = [{ to: '/records?view=a' }, { to: '/records?view=ab' }]
    expect(currentOf(views, '/records?show=map&view=a')).toBe(views[0])
    expect(currentOf(views, '/records')).toBeUndefined()
  })
})

describe('the menu of a new box', () => {
  const registers = ['shelter', 'work_plan', 'typical_case']
  const modules = () => [...registers, ...[...pages, ...allViews()].flatMap(({ module }) => module ?? [])]
  function use(...used: string[]) {
    signIn(['duty_officer'])
    useModules().items = modules().map((id) => ({ id, used: used.includes(id), on: false }))
    const kinds = registers.map((id) => ({
      id, family: 'register', title: { zh: id, en: id }, columns: ['title'], readers: ['duty_officer'], steps: [],
    }))
    useReference().catalogue = { kinds, tables: {} } as unknown as Catalogue
  }
  afterEach(() => {
    useModules().items = []
    useReference().catalogue = null
  })
  /** The side menu has the main places, the list's views and the settings. Pages are all their tabs, and those views. */
  function count(roles: string[]) {
    const menu = menuOf(signIn(roles)).filter((place) => isMain(place) || place.id === 'settings')
    const views = allViews().filter((view) => view.menu && !isHidden(view, 0)).length
    return { entries: menu.length + views, pages: menu.flatMap((place) => place.tabs).length + views }
  }

  it('gives the clerk at most 6 entries and 12 pages, also with a register in use', () => {
    use('shelter')
    expect(count(['duty_officer']).entries).toBeLessThanOrEqual(6)
    expect(count(['duty_officer']).pages).toBeLessThanOrEqual(12)
    expect(count([...administrators, 'duty_officer']).entries).toBeLessThanOrEqual(6)
  })
  it('gains a tab when its module is used', () => {
    const tabs = () => menuOf(signIn(['duty_officer'])).flatMap((place) => place.tabs.map((tab) => tab.to))
    use()
    const before = tabs()
    use('rounds', 'sensors', 'shelter')
    expect(tabs().filter((to) => !before.includes(to))).toEqual(['/sensors', '/rounds', '/registers?register=work_plan', '/registers'])
  })
  it('leaves every hidden page to the search box', () => {
    for (const roles of [['duty_officer'], ['leader'], ['mediator'], ['system_admin'], [...administrators, 'duty_officer']]) {
      const found = () => new Set(menuOf(signIn(roles)).flatMap((place) => [...place.tabs, ...place.unlisted]).map((entry) => entry.to))
      use(...modules())
      const all = found()
      use()
      expect(found(), roles.join()).toEqual(all)
    }
    expect(fitting(destinations(menuOf(signIn(['duty_officer'])), []).map((e) => ({ ...e, run: () => e.to })), '巡查')[0].run())
      .toBe('/rounds')
  })
  it('has the desk’s places for a sole administrator who works the desk, and administration under the settings', () => {
    const main = (roles: string[]) => menuOf(signIn(roles)).filter(isMain).map((place) => place.id)
    const both = [...administrators, 'duty_officer']
    expect(main(both)).toEqual(main(['duty_officer']))
    expect(menuOf(signIn(both)).filter((place) => place.underSettings).map((place) => place.id)).toEqual(main(administrators))
  })
})

describe('the search box', () => {
  const commands = () => destinations(menuOf(signIn(['duty_officer'])), [{ to: '/records?view=tickets', text: '12345 工单' }])
    .map((entry) => ({ ...entry, run: () => entry.to }))
  it.each([
    ['交接班', '/duty'], ['jjb', '/duty'], ['交班', '/duty'], ['导出', '/records'], ['值班应急', '/duty/now'], ['领导看板', '/brief'],
    ['通讯录', '/contacts'], ['修改密码', '/account'], ['12345', '/records?view=tickets'],
  ])('takes %s to %s', (typed, to) => {
    const [first] = fitting(commands(), typed)
    expect([first.run(), isNamed(first, typed)]).toEqual([to, true])
  })
  it('leaves the end of a telephone number to the search of matters', () => {
    expect(commands().filter((command) => isNamed(command, '1234') || isNamed(command, '2345'))).toEqual([])
  })
})
