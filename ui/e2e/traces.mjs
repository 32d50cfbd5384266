// The PC of a duty desk serves one person after the other: what a page leaves
// outside itself, in addresses, titles, history, storage and the browser's own
// files, tells of nobody.
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { contextIn } from './contexts.mjs'
import { assert, choose, until } from './kit.mjs'

const name = '司徒静姝'
const idCard = '330681198001011232'
const phone = '13705810044'
const subject = `${name}被丈夫殴打`
const draft = '独孤静云扬言今晚动手'
const personal = [name, idCard, phone, '独孤静云']

export default async function ({ url, signIn, test }) {
  const profile = mkdtempSync(join(tmpdir(), 'fengqiao-traces-'))
  const pc = await contextIn(profile)
  const told = () =>
    Promise.all(
      pc
        .pages()
        .filter((p) => p.url().startsWith(url))
        .map((p) =>
          p.evaluate(() =>
            [location.href, document.title, ...Object.entries(localStorage).flat(), ...Object.entries(sessionStorage).flat()].join('\n'),
          ),
        ),
    )
  const silent = async (when) => {
    const all = (await told()).join('\n')
    for (const value of personal) assert(!all.includes(value), `${when}, a page tells ${value} outside itself: ${all}`)
  }

  await test('a day at the desk leaves nobody\'s name in addresses, titles and storage; back and reload bring a search again', async () => {
    const p = await signIn(pc, 'duty', '/app/new')
    await p.waitForSelector('#f-title')
    await p.fill('#f-title', subject)
    await p.fill('#f-reporter_phone', phone)
    await choose(p, 'f-type', '民生')
    await p.keyboard.press('Control+Enter')
    await p.waitForURL(/\/app\/r\//)
    await until('number and kind on the tab', async () => /^枫事〔\d+〕\d+号 事件 · /.test(await p.title()))
    await silent('with a matter open')
    const words = p.getByLabel('在清单中搜索')
    const listed = async () => (await p.locator('#page').innerText()).includes(subject)
    const found = () => until('the matter is found', async () => (await p.locator('.matters tbody tr').count()) === 1 && listed())
    await p.keyboard.press('Control+k')
    await p.keyboard.type(name)
    await p.keyboard.press('Enter')
    await found()
    await silent('with a search open')
    await p.locator('.matters .name').first().click()
    await p.waitForSelector('article')
    await p.goBack()
    await found()
    await p.reload()
    await found()
    assert(await words.inputValue() === name, 'the words are gone')
    await words.fill(idCard)
    await p.keyboard.press('Enter')
    await until('it looked for the number', async () => !(await listed()))
    await p.goto(url + '/app/new')
    await p.waitForSelector('#f-title')
    await p.fill('#f-title', draft)
    await p.locator('#page [aria-live]', { hasText: '草稿' }).waitFor()
    await silent('with a draft')
  })

  await test('who signs out does so in every window, and the next person is offered nothing', async () => {
    const [p] = pc.pages().slice(-1)
    const other = await pc.newPage()
    await other.goto(`${url}/app/records`)
    await other.waitForSelector('.matters .name')
    await p.locator('.who > button').click()
    await p.getByRole('button', { name: '退出' }).click()
    for (const page of [p, other]) await page.waitForSelector('input[autocomplete=username]')
    assert(!(await other.locator('.matters').count()), 'the list still stands in the other window')
    await p.goBack().catch(() => undefined)
    await until(
      'nothing is shown on the way back',
      async () => (await p.locator('input[autocomplete=username]').count()) && !(await p.locator('body').innerText()).includes(name),
    )
    const next = await signIn(pc, 'duty2', '/app/search')
    await next.waitForSelector('.matters .name')
    await next.keyboard.press('Control+k')
    await next.locator('.palette [role=option]').first().waitFor()
    const offered = (await next.locator('.palette').innerText()) + (await next.getByLabel('在清单中搜索').inputValue())
    assert(!personal.some((value) => offered.includes(value)), 'an earlier search is offered')
    await next.goto(`${url}/app/new`)
    await next.waitForSelector('#f-title')
    assert(!(await next.locator('.draft').count()), 'somebody else\'s draft is offered')
    await silent('with the next person')
  })

  await test('the files of the browser hold none either', async () => {
    await pc.close()
    const files = readdirSync(profile, { recursive: true }).map((f) => join(profile, f)).filter((f) => statSync(f).isFile())
    const visits = files.filter((f) => /History$/.test(f))
    assert(visits.some((f) => readFileSync(f).includes('/app/records')), 'the browser keeps no history that could tell')
    for (const file of files) {
      const bytes = readFileSync(file)
      for (const value of personal) {
        for (const as of [value, encodeURIComponent(value)]) {
          assert(!bytes.includes(as) && !bytes.includes(Buffer.from(as, 'utf16le')), `${value} stands in ${file}`)
        }
      }
    }
    rmSync(profile, { recursive: true, force: true })
  })
}
