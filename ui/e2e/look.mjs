// Every main page in English without a Chinese word of its own or a label cut off, and in both
// themes without a fault of accessibility.
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { assert, openMore, settled, until } from './kit.mjs'
import { cutLabels } from './labels.mjs'

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')
const pages = [
  ['duty', [
    '/app', '/app/new', '/app/decisions', '/app/records', '/app/records?show=map', '/app/records?view=tickets', '/app/contacts',
    '/app/registers', '/app/reports', '/app/brief', '/app/assessment', '/app/rewards', '/app/duty',
    '/app/duty/now', '/app/duty/roster', '/app/duty/timeline', '/app/rounds', '/app/callouts', '/app/import', '/app/window',
    '/app/account', '/app/admin/health', '/app/modules',
  ]],
  ['leader', ['/app/approvals']],
  ['sysadmin', [
    '/app/admin/organisations', '/app/admin/county', '/app/admin/calendar', '/app/admin/kinds', '/app/admin/displays', '/app/admin/roles',
    '/app/admin/systems', '/app/admin/gateway',
  ]],
  ['secadmin', ['/app/admin/accounts', '/app/admin/sign-in']],
  ['justice', ['/app/practice', '/app/registers?register=typical_case']],
  ['auditor', ['/app/admin/audit']],
]

const smallDesk = { width: 1366, height: 768 }
const smallPhone = { width: 320, height: 568 }

const inField = [['#report', '.report'], ['#map', '.map canvas'], ['#book', 'a[href^=tel]'], ['#outbox', 'nav'], ['#check', 'ul.card'],
  ['#', '.stop']]

// The parts that all pages are made of are looked at in the dark theme too.
const dark = [
  '/app/brief',
  '/app',
  '/app/new',
  '/app/records',
  '/app/contacts',
  '/app/duty',
  '/app/import',
  '/app/admin/county',
  '/app/admin/kinds',
  '/app/admin/deadlines',
  '/app/admin/audit',
  'several',
  'record',
  'step',
  '.palette [role=option]',
]

export default async function ({ url, context, signIn, test }) {
  await test('axe finds nothing on any page and dialog, in both themes', async () => {
    const found = []
    for (const [user, paths] of pages) {
      const p = await signIn(await context({ bypassCSP: true }), user, '/app')
      await p.waitForSelector('.page')
      for (const path of paths) {
        await visit(p, path)
        found.push(...await faults(p, path))
        if (path === '/app') { // what is my turn has steps to take
          await p.locator('#page tbody input[type=checkbox]').first().check()
          await p.waitForSelector('.bulk button')
          found.push(...await faults(p, 'several'))
          for (const [key, dialog] of [['Control+k', '.palette [role=option]'], ['Shift+?', '.keys']]) {
            await p.locator('#page [data-stop]').first().focus()
            await p.keyboard.press(key)
            await p.waitForSelector(dialog)
            found.push(...await faults(p, dialog))
            await p.keyboard.press('Escape')
            await p.waitForSelector(dialog, { state: 'hidden' })
          }
          await p.locator('#page a[data-stop][href*="/r/"]').first().click()
          await p.waitForSelector('article')
          found.push(...await faults(p, 'record'))
          await openMore(p, '催办')
          found.push(...await faults(p, 'step'))
        }
      }
      await p.context().close()
    }
    await inTheField('zh', async (p, path) => found.push(...await faults(p, path)))
    const phone = await signIn(await context({ bypassCSP: true, viewport: { width: 390, height: 844 } }), 'village', '/m')
    await phone.waitForSelector('.phone')
    found.push(...await faults(phone, '/m'))
    await phone.goto(url + '/m#new')
    await phone.waitForSelector('#f-title')
    found.push(...await faults(phone, '/m#new'))
    await phone.context().close()
    const leader = await signIn(await context({ bypassCSP: true, viewport: { width: 390, height: 844 } }), 'leader', '/m')
    for (const [path, part] of [['#now', '.now'], ['#relief', '.relief'], ['#handover', '.handover .sign']]) {
      await leader.goto(`${url}/m${path}`)
      await leader.waitForSelector(part)
      found.push(...await faults(leader, `/m${path}`))
    }
    await leader.context().close()
    assert(!found.length, found.join('\n     '))
  })

  await test('the manual is read on phone and PC', async () => {
    const found = []
    for (const [lang, width] of [['zh-CN', 390], ['en', 1440]]) {
      const c = await context({ bypassCSP: true, viewport: { width, height: 844 } })
      const p = await c.newPage()
      await p.goto(`${url}/manual/${lang}`)
      const pages = await p.$$eval('main li a', (all) => all.map((a) => a.pathname))
      assert(pages.length > 10, `${pages.length} pages`)
      for (const path of [`/manual/${lang}`, `/manual/${lang}/search?q=12345`, ...pages]) {
        await p.goto(url + path)
        found.push(...await faults(p, path))
      }
      await c.close()
    }
    assert(!found.length, found.join('\n     '))
  })

  await test('the interface is whole in English, and no label is cut off', async () => {
    const left = []
    const look = async (p, path) => left.push(...(await p.evaluate(chinese)).map((s) => `${path}: ${s}`), ...await cutOff(p, path))
    for (const [user, paths] of pages) {
      const p = await inEnglish(user, '/app')
      for (const path of paths) {
        await visit(p, path)
        await look(p, path)
      }
      await p.context().close()
    }
    await inTheField('en', look, smallPhone)
    assert(!left.length, left.join('\n     '))
  })

  await test('English calls and queries are told that they need Chinese, and matters and their forms cut no label', async () => {
    const found = []
    for (const [screen, form] of [['/app', '/app/new'], ['/m', '/m#new']]) {
      const p = await inEnglish('duty', screen)
      await p.goto(url + form)
      await p.fill('#f-title', 'Smoke from the factory')
      await p.getByText('Proposals work on Chinese text only').waitFor()
      await p.fill('#f-title', '有人占道经营，违章搭建')
      await p.waitForSelector('.units button')
      found.push(...await cutOff(p, `${form} with proposals`))
      if (screen === '/app') {
        await visit(p, '/app/records')
        await p.getByLabel('Search the list').fill('smoke')
        await p.keyboard.press('Enter')
        await p.getByText('Search works on Chinese text').waitFor()
      }
      await p.context().close()
    }
    const readers = [
      ['village', '/m', 'event', ['reported']],
      ['duty', '/app', 'event', ['accepted', 'resolved']],
      ['mediator', '/app', 'mediation', ['registered', 'mediating', 'performing']],
    ]
    for (const [user, screen, kind, states] of readers) {
      const p = await inEnglish(user, screen)
      found.push(...await cutOff(p, `${screen} of ${user}`))
      const { items } = await (await p.request.get(`${url}/api/v1/records?kind=${kind}&limit=100`)).json()
      for (const state of states) {
        const id = items.find((row) => row.state === state)?.id
        assert(id, `${user} sees no ${kind} that is ${state}`)
        await p.goto(`${url}${screen}${screen === '/m' ? '#' : '/'}r/${id}`)
        await p.waitForSelector('.by')
        found.push(...await cutOff(p, `${screen} ${kind} ${state}`))
        const next = p.locator('.actions .btn.main:enabled').first()
        if (!(await next.count())) continue
        await next.click()
        found.push(...await cutOff(p, `${screen} ${kind} ${state} next step`))
      }
      await p.context().close()
    }
    assert(!found.length, found.join('\n     '))
  })

  /** inEnglish signs in with an English browser of the smallest supported size. Nobody has chosen a language there. */
  async function inEnglish(user, screen) {
    const p = await signIn(await context({ locale: 'en-US', viewport: screen === '/m' ? smallPhone : smallDesk }), user, screen)
    await p.waitForSelector(`html[lang=en] ${screen === '/m' ? '.phone .task' : '.page'}`)
    return p
  }
  /** inTheField goes through the pages of a grid member's phone. */
  async function inTheField(lang, look, viewport = { width: 390, height: 844 }) {
    const c = await context({ bypassCSP: true, viewport })
    const p = await signIn(c, 'grid', `/m?lang=${lang}`)
    await p.waitForSelector('.camera')
    for (const [hash, part] of [...inField, ['#visit', '.question']]) {
      if (hash === '#visit') await p.locator('.stop', { hasText: '老街五金厂' }).last().click()
      else await p.goto(`${url}/m${hash}`)
      await p.waitForSelector(part)
      if (process.env.PICTURES) await p.screenshot({ path: `${process.env.PICTURES}/phone-${lang}-${hash.slice(1)}.png` })
      await look(p, `/m${hash}`)
    }
    await c.close()
  }
  /** visit goes there as a link does: loading it all anew takes a second. */
  async function visit(p, path) {
    await p.evaluate(
      (to) => document.getElementById('app').__vue_app__.config.globalProperties.$router.push(to),
      path.replace('/app', '') || '/',
    )
    await p.waitForSelector('.page')
    await until('the page is loaded', async () => !(await p.locator('[aria-busy=true]').count()))
    await settled(p)
  }
  async function faults(p, where, themes = dark.includes(where) ? ['dark', 'light'] : ['light']) {
    if (!(await p.evaluate(() => 'axe' in window))) await p.evaluate(axe)
    const out = await lost(p, where)
    for (const theme of themes) {
      const violations = await p.evaluate(async (theme) => {
        document.documentElement.dataset.theme = theme
        // Between the themes only colours differ.
        const only =
          theme === 'dark'
            ? { type: 'rule', values: ['color-contrast'] }
            : { type: 'tag', values: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'] }
        return (await window.axe.run(document, { runOnly: only, resultTypes: ['violations'] })).violations
      }, theme)
      out.push(...violations.map((v) => `${where} ${theme}: ${v.id} ${v.nodes.slice(0, 3).map((n) => n.html.slice(0, 140)).join(' ¦ ')}`))
    }
    return out
  }
}

async function cutOff(p, where) {
  await settled(p)
  if (process.env.PICTURES) await p.screenshot({ path: `${process.env.PICTURES}/en${where.replace(/\W+/g, '-')}.png` })
  return (await p.evaluate(cutLabels)).map((text) => `${where}: “${text}” is cut off`)
}

/** lost looks at a page as 200 % make it on a small screen, a phone's at 320 px. */
async function lost(p, where) {
  const size = p.viewportSize()
  await p.setViewportSize(size.width > 683 ? { width: 683, height: 384 } : { width: 320, height: 568 })
  await settled(p)
  const found = await p.evaluate(cut)
  await p.setViewportSize(size)
  return found.map((what) => `${where} at 200 %: ${what}`)
}

/** cut lists what runs out of the page sideways, and texts of which an edge
 *  hides a part that no scrolling shows. */
function cut() {
  for (const list of document.querySelectorAll('.el-popper')) list.style.display = 'none' // it was made as wide as its field had been
  const root = document.documentElement
  const out = root.scrollWidth > innerWidth ? [`${root.scrollWidth - innerWidth} px too wide`] : []
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  const range = document.createRange()
  while (walker.nextNode()) {
    const text = walker.currentNode.textContent.trim()
    if (!text || !walker.currentNode.parentElement.checkVisibility({ visibilityProperty: true })) continue
    range.selectNodeContents(walker.currentNode)
    const r = range.getBoundingClientRect()
    if (r.right < 0) continue // comes when the keyboard gets there
    for (let e = walker.currentNode.parentElement; e; e = e.parentElement) {
      const { overflowX } = getComputedStyle(e)
      const edge = e.getBoundingClientRect()
      // it can be scrolled to, or is for screen readers
      if (['auto', 'scroll'].includes(overflowX) || edge.width < 2) break
      if (overflowX !== 'visible' && (r.right > edge.right + 2 || r.left < edge.left - 2)) {
        out.push(`“${text.slice(0, 40)}” is cut`)
        break
      }
    }
  }
  return out
}

/** chinese lists what stands in Chinese in the frame, headings, labels and
 *  buttons. Names of people, places and matters stay as they are written. */
function chinese() {
  const own = 'nav a, nav p, h1, h2, h3, th, label, button:not(.facets button), .field-label, [role=tab], .tools, .bell b'
  const data =
    '.rows, .el-tree, td, tbody th, .incoming, .onduty dd, .who, .brand b, .demo, [role=radiogroup], ' +
    '.el-select__selected-item, .alarm, .running, .fill-side .cut, button.bare.line, .list button, ' +
    '.page [lang=zh-CN], button.bar, .findings .bare, .units, p.said, .recurring, .tiles > .bare:not(.tile), ' +
    '.score h2, .score h3, .schemes [aria-pressed], .round h2, .round [title], .round progress, form header h1'
  const place = '枫桥镇'
  const seen = new Set()
  for (const e of document.querySelectorAll(own)) {
    if (e.closest(data) || e.textContent.trim() === '中文') continue
    const options = e.querySelector('select.input')?.textContent ?? '' // They are data.
    const text = e.textContent.replace(options, '').replace(place, '').trim()
    if (/[\u4e00-\u9fff]/.test(text)) seen.add(text.slice(0, 40))
  }
  for (const e of document.querySelectorAll('input, textarea, [aria-label], [title]')) {
    for (const a of ['placeholder', 'aria-label', 'title']) {
      // A label may name the matter of its card.
      const matter = e.closest('.task')?.querySelector('a.open')?.textContent
      const text = (e.getAttribute(a) ?? '').replace(place, '').replace(matter ?? '', '')
      if (!e.closest(data) && /[\u4e00-\u9fff]/.test(text)) seen.add(`${a}=${text.slice(0, 40)}`)
    }
  }
  return [...seen]
}
