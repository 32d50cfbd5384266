// The one list: finding a caller, urging many matters, and taking a list away on paper or to Excel.
import { readFileSync } from 'node:fs'
import { inflateRawSync } from 'node:zlib'
import { accessible } from './accessible.mjs'
import { effort } from './effort.mjs'
import { assert, choose, person, settled, until } from './kit.mjs'
import { picture } from './picture.mjs'

/** The rows of a workbook's sheet, each as the texts of its cells. */
function sheetRows(file) {
  const name = 'xl/worksheets/sheet1.xml'
  const xml = inflateRawSync(file.subarray(file.indexOf(name) + name.length)).toString()
  const cellsOf = (row) => [...row.matchAll(/<t[ >][^<]*/g)].map(([cell]) => cell.replace(/^[^>]*>/, ''))
  return [...xml.matchAll(/<row .*?<\/row>/g)].map(([row]) => cellsOf(row))
}

export default async function ({ url, context, signIn, test }) {
  const desk = async (path) => signIn(await context({ viewport: { width: 1366, height: 768 } }), 'duty', path)
  const rows = (p) => p.locator('.matters tbody tr:not(.gap)')
  const total = async (p) => Number((await p.locator('.total').innerText()).replace(/\D/g, ''))
  const button = (p, name) => p.getByRole('button', { name, exact: true })

  await test('the list counts, sorts, keeps a view, and follows the keyboard', async () => {
    const p = await desk('/app/records')
    const open = await total(p)
    const inSight = await rows(p).evaluateAll((all) => all.filter((row) => row.getBoundingClientRect().bottom <= innerHeight).length)
    assert(open > 50 && inSight >= 14, `${inSight} of ${open} rows fit the screen`)
    await picture(p, 'list')
    await accessible(p, 'the list')
    for (const key of ['j', 'j', 'x']) await p.keyboard.press(key)
    await rows(p).nth(4).getByRole('checkbox').click({ modifiers: ['Shift'] })
    await p.getByText('已选 4 件').waitFor()
    await accessible(p, 'the list with a selection')
    await button(p, '全部').click()
    await until('closed matters too', async () => (await total(p)) > open)
    await button(p, '登记时间').click()
    await until('the oldest first', async () => {
      const times = await rows(p).locator('td:nth-child(8)').allInnerTexts()
      return times.length > 1 && times.join() === [...times].sort().join()
    })
    await choose(p, 'filter-village', '枫源村')
    await p.getByRole('button', { name: '更多操作' }).click()
    await p.getByRole('button', { name: '视图' }).click()
    await p.getByRole('button', { name: '保存为视图' }).click()
    await p.getByLabel('名称').fill('枫源村全部')
    await p.keyboard.press('Enter')
    await p.waitForURL(/view=s\w+$/)
    await p.reload()
    const saved = await total(p)
    await p.locator('nav a.view', { hasText: '枫源村全部' }).getByText(String(saved), { exact: true }).waitFor()
    await p.locator('th[aria-sort=ascending]', { hasText: '登记时间' }).waitFor()
    await p.context().close()
  })

  await test('an earlier matter is found by the last four digits of the telephone', async () => {
    const duty = await person(url, 'duty')
    const fields = { title: '井盖缺失', type: '01', reporter_name: '钱阿姨', reporter_phone: '13957507391' }
    assert((await duty('POST', '/records', { kind: 'event', fields })).status === 201, 'the matter was refused')
    const p = await desk('/app/records')
    await rows(p).first().waitFor()
    const hands = await effort(p)
    await hands.press('/')
    await p.locator('.palette input:focus').waitFor()
    await hands.type('7391')
    await p.locator('.palette').getByText('井盖缺失').waitFor()
    await hands.atMost('an earlier matter of a caller', { keys: 5, clicks: 0 })
    await p.keyboard.press('Escape')
    await p.getByLabel('在清单中搜索').fill('7391')
    await p.keyboard.press('Enter')
    await rows(p).filter({ hasText: '电话尾号：7391' }).getByRole('link', { name: '井盖缺失' }).click()
    await p.waitForURL(/\/app\/r\//)
    await p.goBack()
    await rows(p).locator('mark', { hasText: '7391' }).waitFor()
    assert(!p.url().includes('7391'), 'the address tells what was searched for')
    await accessible(p, 'search results')
    await p.context().close()
  })

  await test('all overdue matters are urged in three clicks from the workbench', async () => {
    const p = await desk('/app/')
    const hands = await effort(p)
    await hands.click(p.locator('nav a.view', { hasText: '已超期' }))
    await p.getByRole('heading', { name: '已超期' }).waitFor() // The workbench has a total too.
    await settled(p)
    const late = await total(p)
    await hands.click(p.getByRole('checkbox', { name: '全选' }))
    await hands.click(p.locator('.bulk').getByRole('button', { name: /^催办/ }))
    await p.getByText(`催办：已办 ${late} 件`).waitFor()
    assert(late >= 15, `the demo has only ${late} overdue matters`)
    await hands.atMost(`urge ${late} overdue matters`, { clicks: 3, keys: 0, forms: 0 })
    await until('every row is urged', async () => (await rows(p).filter({ hasText: '已催办' }).count()) === late)
    await p.context().close()
  })

  await test('the open matters of a village go to Excel in three clicks, and to paper', async () => {
    const p = await desk('/app/')
    const hands = await effort(p)
    await hands.click(p.locator('nav a.place', { hasText: '事项' }))
    await p.locator('.total').waitFor()
    await hands.click(rows(p).getByRole('button', { name: '天竺社区' }).first())
    await p.waitForURL(/village=/)
    const arriving = p.waitForEvent('download')
    await hands.click(button(p, '导出 Excel'))
    const file = await arriving
    await hands.atMost('open matters of a village to Excel', { clicks: 3, keys: 0, forms: 0 })
    const [[title], , header, ...lines] = sheetRows(readFileSync(await file.path()))
    const n = await total(p)
    assert(title === '天竺社区在办事项清单' && file.suggestedFilename().startsWith(title), `the workbook is called ${title}`)
    assert(header.includes('承办单位') && n > 1 && lines.length === n, `${lines.length} rows for ${n} matters`)
    assert(lines.every((line) => /天竺社区|限制知悉/.test(line.join()) && !/1\d{10}/.test(line.join())), 'a row is foreign or unmasked')
    await p.emulateMedia({ media: 'print' })
    await p.getByRole('heading', { name: `天竺社区在办事项清单（${n} 件）` }).waitFor()
    assert((await p.locator('.print-sheet tbody tr').count()) === n, 'the sheet lacks rows')
    assert(!(await p.locator('button:visible, input:visible').count()), 'controls are printed')
    await p.context().close()
  })

  await test('the map counts the whole list, and a village leads to its rows', async () => {
    const p = await desk('/app/map')
    await p.locator('.placed').waitFor()
    const told = (await p.locator('.both .row').first().innerText()).match(/\d+(?= 件)/g).map(Number)
    assert(told.reduce((sum, n) => sum + n) === (await total(p)), `the map tells of ${told}`)
    await picture(p, 'list-map')
    await accessible(p, 'the map')
    const village = p.locator('.areas button').first()
    const counted = Number(await village.locator('b').innerText())
    await village.click()
    await until('as many rows as the map counted', async () => (await rows(p).count()) === counted)
    await p.context().close()
  })

  await test('the matters behind a figure are sorted, exported and printed', async () => {
    const p = await signIn(await context({ viewport: { width: 1366, height: 768 } }), 'leader', '/app/brief')
    await p.locator('.tile', { hasText: '超期在办' }).click()
    const dialog = p.locator('dialog[open]')
    await dialog.getByRole('button', { name: '列' }).click()
    await dialog.getByLabel('编号').check()
    await p.keyboard.press('Escape')
    await button(dialog, '编号').click()
    await dialog.getByRole('button', { name: '编号' }).click()
    await dialog.locator('th[aria-sort=descending]').waitFor()
    const numbers = await rows(dialog).locator('td:nth-child(2)').allInnerTexts()
    const descending = [...numbers].sort(new Intl.Collator('zh', { numeric: true }).compare).reverse()
    assert(numbers.length > 1 && numbers.join() === descending.join(), `the order is ${numbers}`)
    await accessible(p, 'the matters behind a figure')
    const arriving = p.waitForEvent('download')
    await button(dialog, '导出 Excel').click()
    const lines = sheetRows(readFileSync(await (await arriving).path())).slice(3)
    assert(lines.map(([number]) => number).join() === numbers.join(), `the workbook has ${lines.map(([number]) => number)}`)
    await p.emulateMedia({ media: 'print' })
    await until('all rows are on paper', async () => (await p.locator('.print-sheet tbody tr:visible').count()) === numbers.length)
    assert(!(await p.locator('button:visible, .tile:visible').count()), 'the page behind the dialog is printed')
    await p.context().close()
  })

  await test('a register has the same powers', async () => {
    const p = await desk('/app/registers')
    await button(p, '场所物资').click()
    await p.getByRole('button', { name: /^避灾安置场所/ }).click()
    await p.getByRole('link', { name: /文化礼堂/ }).first().waitFor()
    await accessible(p, 'a register')
    const arriving = p.waitForEvent('download')
    await button(p, '导出 Excel').click()
    const lines = sheetRows(readFileSync(await (await arriving).path())).slice(3)
    assert(lines.length === (await p.locator('table.data tbody tr').count()) && /\*{4}/.test(lines.join()), `the workbook has ${lines}`)
    await p.context().close()
  })
}
