// @ts-check
// The five moments, with the steps that the server reports while it plays one.
import { button, el, fill, link } from './dom.js'
import { lang, t } from './language.js'
import { follow, why } from './server.js'

/** @import { Report, Samples } from './server.js' */
/** @typedef {typeof moments[number]} Moment */

const moments = /** @type {const} */ (['call', 'link', 'line', 'scan', 'flood'])
/** The last play of each moment. @type {Map<Moment, { running: boolean, reports: Report[] }>} */
const plays = new Map()
/** @type {{ ready: boolean, samples?: Samples }} */
let demo = { ready: false }

/** @type {(moment: Moment, sample: number, name?: string) => Promise<void>} */
async function play(moment, sample, name = moment) {
  const run = { running: true, reports: /** @type {Report[]} */ ([]) }
  plays.set(moment, run)
  drawMoments()
  try {
    await follow(`/play/${name}?sample=${sample}&lang=${lang}`, (report) => {
      run.reports.push(report)
      drawMoments()
    })
  } catch (error) {
    run.reports.push({ kind: 'failed', text: { zh: why(error), en: why(error) }, url: '' })
  }
  run.running = false
  if (moment === 'call' && !plays.get('flood')?.running) plays.delete('flood') // The call has ended the flood.
  drawMoments()
  const card = document.getElementById(moment)
  if (card?.contains(document.activeElement)) card.scrollIntoView({ block: 'nearest' }) // Its links may lie below the window.
}

/** @param {Moment} moment */
function card(moment) {
  const { running = false, reports = [] } = plays.get(moment) ?? {}
  const free = demo.ready && !running
  const samples = (moment === 'call' && demo.samples?.calls) || (moment === 'scan' && demo.samples?.queries) || []
  const screens = reports.filter((r) => r.kind === 'screen')
  const last = reports[reports.length - 1]
  return el('article', { id: moment, class: 'card moment', 'aria-label': t(moment) },
    el('div', { class: 'row' },
      el('div', { class: 'grow' }, el('h3', {}, t(moment)), el('p', { class: 'soft' }, t(`${moment}Look`))),
      button(free && (() => play(moment, 0)), { class: screens.length ? 'play' : 'play main' }, t(screens.length ? 'again' : 'play'))),
    el('p', { class: 'row samples' }, ...samples.map(({ title }, i) =>
      button(free && (() => play(moment, i)), {}, el('span', { lang: 'zh-CN' }, title.zh), lang === 'en' && el('small', {}, title.en)))),
    el('ol', { class: 'steps', 'aria-live': 'polite' },
      ...reports.filter((r) => r.kind === 'step').map((r) => el('li', {}, r.text[lang])),
      running && el('li', { class: 'waiting' }, last?.kind === 'waiting' ? last.text[lang] : t('playing')),
      last?.kind === 'failed' && el('li', { class: 'failed' }, t('failed', { why: last.text[lang] }))),
    el('p', { class: 'row screens' },
      ...screens.map((r, i) => link(r.url, { class: i ? 'button' : 'button main' }, r.text[lang])),
      moment === 'flood' && screens.length > 0 && button(free && (() => play(moment, 0, 'calm')), {}, t('calm'))))
}

export function drawMoments(now = demo) {
  demo = now
  fill('moments', el('h2', {}, t('moments')), el('p', { class: 'soft' }, t('momentsAbout')), ...moments.map(card))
}
