// The Monday meeting: the page, the Word file and the wall give the same figures as their lists, and what is decided comes back.
import { readFileSync, writeFileSync } from 'node:fs'
import { inflateRawSync } from 'node:zlib'
import { accessible } from './accessible.mjs'
import { acknowledgeAll, assert, person, settled, until } from './kit.mjs'
import { assertLegible } from './legible.mjs'
import { look, lookAtPrint, picture } from './picture.mjs'

const button = (within, name) => within.getByRole('button', { name, exact: true })
const bare = (text) => text.replace(/\s/g, '')

function wordText(file) {
  const name = 'word/document.xml'
  return bare(inflateRawSync(file.subarray(file.indexOf(name) + name.length)).toString().replace(/<[^>]*>/g, ''))
}

/** Opens a figure, and returns how many matters its list has, with those that the reader may not see. */
async function listed(p, figure) {
  await figure.click()
  const dialog = p.locator('dialog[open]')
  await dialog.getByText(/^共 \d+/).first().waitFor()
  for (await settled(p); await button(dialog, '更多').count(); await settled(p)) await button(dialog, '更多').click()
  const text = await dialog.innerText()
  await button(dialog, '关闭').click()
  await settled(p)
  return Number(/共 (\d+) 件/.exec(text)[1]) + Number(/另有 (\d+) 件计入/.exec(text)?.[1] ?? 0)
}

/** Turns the wall's pages by hand, and returns the text of all. */
async function wallText(wall, name) {
  let all = ''
  const pages = Number(await wall.locator('main').getAttribute('data-sheets'))
  for (let i = 0; i < pages; i++) {
    all += await wall.locator('main').innerText()
    if (name) await look(wall, `${name}-${i}`)
    await wall.keyboard.press('PageDown')
    await settled(wall)
  }
  return bare(all)
}

export default async function ({ url, context, signIn, test }) {
  await acknowledgeAll(await person(url, 'duty'))
  const p = await signIn(await context({ viewport: { width: 1366, height: 900 } }), 'duty', '/app/brief')
  const wall = await p.context().newPage()
  await wall.setViewportSize({ width: 1920, height: 1080 })
  async function word() {
    const arriving = p.waitForEvent('download')
    await p.getByRole('link', { name: 'Word' }).click()
    const file = readFileSync(await (await arriving).path())
    if (process.env.LOOK) writeFileSync(`${process.env.LOOK}/brief.docx`, file)
    return wordText(file)
  }

  let words = []
  async function wallHas(some) {
    await wall.bringToFront()
    await until(`the wall has ${some.length} of the words`, async () => {
      const text = await wallText(wall)
      return words.filter((w) => text.includes(w)).length === some.length
    })
    await p.bringToFront()
  }

  await test('the page, the Word file and the wall give the figures of their lists', async () => {
    await p.getByRole('heading', { name: /第\d+周/ }).waitFor()
    await wall.goto(`${url}/wall?layout=meeting`)
    await wall.locator('[data-page=brief]').waitFor()
    const [paper, shown] = [await word(), await wallText(wall)]
    await p.bringToFront()
    const summary = bare(await p.locator('.summary').innerText())
    assert(paper.includes(summary) && shown.includes(summary), `the summary ${summary} differs: ${paper}\n${shown}`)
    for (const title of ['新增', '办结', '在办', '超期在办']) {
      const tile = p.locator('.tile').filter({ has: p.getByText(title, { exact: true }) })
      const n = await listed(p, tile)
      assert(n === Number(await tile.locator('b').innerText()) && shown.includes(title.slice(0, 2) + n), `${title} lists ${n}: ${shown}`)
      assert(new RegExp(`${title.slice(0, 2)}(事项)?${n}件`).test(paper), `${title} lists ${n}: ${paper}`)
    }
    const rows = await p.locator('table.figures tbody tr').all()
    assert(rows.length > 6, 'the demo has few channels and topics')
    for (const row of rows) {
      const [title, now, before] = [bare(await row.locator('th').innerText()), ...(await row.getByRole('button').all())]
      const [n, was] = [await listed(p, now), await listed(p, before)]
      assert(`${n} ${was}` === `${await now.innerText()} ${await before.innerText()}`, `${title} lists ${n} and ${was}`)
      // Paper and wall have room for the largest ones only.
      if ((await row.evaluate((tr) => tr.sectionRowIndex)) > 2) continue
      for (const text of [paper, shown]) assert(text.includes(`${title}${n}${was}`), `${title} ${n} ${was} is missing: ${text}`)
    }
    await accessible(p, 'the brief')
  })

  await test('decisions and remarks stand in the brief, and on the wall once the desk has released them', async () => {
    const overdue = p.getByRole('region', { name: '超期事项' })
    const [title, demand, decision, remark] = [
      bare(await overdue.locator('tbody tr:has(button) a').first().innerText()), '周五前办结', '对全镇路灯检修一遍', '本周重点清理超期事项。',
    ]
    await overdue.getByRole('button', { name: /^督办/ }).first().click()
    await p.getByLabel('会上的要求').fill(demand)
    await button(p.locator('dialog'), '督办').click()
    await p.getByRole('region', { name: '督办落实' }).getByText(demand).waitFor()
    await button(p, '记下议定事项').click()
    await p.getByLabel('会上的要求').fill(decision)
    await p.getByLabel('承办单位').selectOption({ index: 1 })
    await accessible(p, 'a decision')
    await button(p.locator('dialog'), '督办').click()
    await p.locator('tr', { hasText: decision }).getByText(/前答复/).waitFor()
    await button(p, '写点评').click()
    await p.locator('dialog textarea').fill(remark)
    await p.keyboard.press('Escape') // The words are still there afterwards.
    await button(p, '写点评').click()
    await until('the remarks are kept', async () => (await p.locator('dialog textarea').inputValue()) === remark)
    await button(p, '保存').click()
    await p.locator('.remarks', { hasText: remark }).waitFor()
    const paper = await word()
    words = [title, demand, decision, remark]
    assert(words.every((w) => paper.includes(w)), `the Word file lacks one of ${words}: ${paper}`)
    await wallHas([])
    await button(p, '开会上墙').click()
    await wallHas(words)
    await wallText(wall, 'brief-wall')
    await p.evaluate(() => document.querySelector('#page h1').scrollIntoView())
    await picture(p, 'brief')
  })

  await test('the meeting layout is legible and full at every size', () =>
    assertLegible({ url, context }, 'meeting', { layout: 'meeting', ready: '[data-page=brief]', pages: 2 }))

  await test('the end of the meeting takes its words off the wall', async () => {
    await button(p, '散会').click()
    await wallHas([])
  })

  await test('a week prints on one sheet', async () => {
    const sheet = await p.context().newPage()
    await sheet.goto(url + (await p.locator('#page').getByRole('link', { name: '打印' }).getAttribute('href')))
    await lookAtPrint(sheet, 'brief')
    const pages = (await sheet.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type\s*\/Page\b/g).length
    assert(pages === 1, `it takes ${pages}`)
    await p.context().close()
  })
}
