// @ts-check
// The five boxes: the ways into them, and their lines.
import { button, el, link } from './dom.js'
import { lang, languageTag, t } from './language.js'

/** @import { Box, Matter } from './server.js' */

/**
 * The address of a page that signs a person in, if the box has that login.
 * @type {(box: Box, username: string, page: string) => string}
 */
function as(box, username, page) {
  const login = box.logins.find((l) => l.username === username)
  return box.url + page + (login ? `#demo=${username}:${encodeURIComponent(login.password)}` : '')
}

/** @type {(boxes: Box[], portal?: string) => HTMLElement[]} */
export function views([county, home], portal) {
  const all = /** @type {const} */ ([
    ['wall', home.url + home.wall], ['duty', as(home, 'duty', '/app')], ['officer', as(county, 'officer', '/app/brief')],
    ['leader', as(home, 'leader', '/app/brief')], ['mediator', as(home, 'mediator', '/app')], ['grid', as(home, 'grid', '/m')],
    ['portal', portal], ['manual', `${home.url}/manual/${languageTag()}`],
  ])
  const links = all.map(([id, address]) => address && link(address, {}, el('b', {}, t(id)), el('small', {}, t(`${id}Does`))))
  return [el('h2', {}, t('views')), el('p', { class: 'soft' }, t('viewsAbout')), el('div', { class: 'card' }, ...links),
    el('p', { class: 'login' }, el('small', {}, t('login', { password: home.logins[0].password })))]
}

/** @param {Box} box */
const pages = (box) => el('p', { class: 'row' },
  link(box.url + box.wall, {}, t('wall')),
  link(as(box, 'duty', '/app'), {}, t('console')),
  link(as(box, box.logins.some((l) => l.username === 'grid') ? 'grid' : 'duty', '/m'), {}, t('phone')),
  el('span', { class: 'grow' }),
  box.to_decide > 0 && link(as(box, 'duty', '/app/decisions'), { class: 'amber' }, t('decide', { n: box.to_decide })))

/** @param {Matter[]} matters */
const table = (matters) => el('table', {},
  el('thead', {}, el('tr', {}, el('th', {}, t('matter')), el('th', {}, t('badge')), el('th', {}, t('theirs')))),
  el('tbody', {}, ...matters.map((m) => el('tr', {},
    el('td', { lang: 'zh-CN', title: m.title || m.heading }, m.title || m.heading),
    el('td', {}, t(m.badge.code, { n: m.badge.boxes })),
    el('td', { class: m.theirs === 'same' ? 'green' : 'amber' }, t(m.theirs))))))

/** @param {Box} box */
function standing(box) {
  if (box.error || box.cut) return el('b', { class: 'red' }, box.error ?? t('apart', { n: box.waits }))
  return box.same ? el('b', { class: 'green' }, t('inSync')) : el('b', { class: 'amber' }, t('waits', { n: box.waits }))
}

/** @type {(boxes: Box[], names: Record<string, string>, act: (path: string) => unknown) => HTMLElement[]} */
export function lines([county, ...townships], names, act) {
  /** @param {Box} box */
  const name = (box) => el('h3', { class: 'grow' }, lang === 'en' ? `${box.Name} ${names[box.Name] ?? ''}` : box.Name)
  /** @type {(box: Box, what: 'cut' | 'heal' | 'report' | 'clash') => HTMLElement} */
  const action = (box, what) => button(() => act(`/${what}?box=${box.Code}`), what === 'heal' ? { class: 'main' } : {}, t(what))
  return [
    el('h2', {}, t('lines')),
    el('p', { class: 'soft' }, t('linesAbout')),
    el('section', { class: 'card' },
      el('div', { class: 'row' }, name(county), el('small', { class: 'soft' }, t('county'))),
      el('p', { class: county.error ? 'red' : 'soft' }, county.error ?? county.line[lang]),
      pages(county)),
    el('div', { class: 'towns' }, ...townships.map((box) => el('section', { class: box.cut ? 'card town cut' : 'card town' },
      el('div', { class: 'row' }, name(box), action(box, box.cut ? 'heal' : 'cut')),
      standing(box),
      table(box.matters ?? []),
      el('p', { class: 'row' }, action(box, 'report'),
        box.cut ? action(box, 'clash') : button(false, { title: t('cutFirst') }, t('clash'))),
      pages(box)))),
  ]
}
