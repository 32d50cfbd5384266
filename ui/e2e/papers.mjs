// Prints the papers of the demo in the browser and counts their sheets. FENGQIAO_PAPERS=DIR keeps the prints for the eye.
import { join } from 'node:path'
import { accessible } from './accessible.mjs'
import { assert, person } from './kit.mjs'

// These list every step of a matter, so they grow with it.
const withTimeline = ['event.sheet', 'incident.sheet', 'petition.registration', 'shift.handover']

export default async function ({ url, context, test }) {
  const browser = await context()
  const page = await browser.newPage()
  /** Opens a paper as somebody, prints it and returns the number of sheets. */
  async function print(who, path, name) {
    await browser.clearCookies()
    await browser.addCookies(who.cookie.split('; ').map((c) => ({ name: c.split('=')[0], value: c.slice(c.indexOf('=') + 1), url })))
    const answer = await page.goto(`${url}/api/v1${path}`)
    assert(answer.ok(), `${name} answers ${answer.status()}`)
    const keep = process.env.FENGQIAO_PAPERS
    const file = await page.pdf({ preferCSSPageSize: true, path: keep && join(keep, `${name}.pdf`) })
    return file.toString('latin1').match(/\/Type \/Page\b/g).length
  }
  const list = async (who, kind) => (await who('GET', `/records?kind=${kind}&queue=all&limit=100`)).body.items
  const [mediator, duty, petition, leader] = await Promise.all(['mediator', 'duty', 'petition', 'leader'].map((name) => person(url, name)))

  await test('every paper of the demo fits one sheet', async () => {
    const [seen, spilled] = [new Set(), []]
    for (const [kind, who] of [['mediation', mediator], ['petition', petition], ['event', duty], ['hazard', duty], ['shift', leader]]) {
      const oneOfEachState = new Map((await list(who, kind)).map((row) => [row.state, row.id]))
      for (const id of oneOfEachState.values()) {
        for (const paper of (await who('GET', `/records/${id}`)).body.papers ?? []) {
          const name = `${kind}.${paper.id}`
          if (seen.has(name)) continue
          seen.add(name)
          const sheets = await print(who, `/records/${id}/papers/${paper.id}`, name)
          const forms = await page.locator('.sheet').count()
          if (sheets > forms * (withTimeline.includes(name) ? 2 : 1)) spilled.push(`${name}: ${sheets} sheets`)
        }
      }
    }
    assert(seen.size >= 30, `only ${seen.size} papers were printed`)
    assert(!spilled.length, spilled.join(', '))
  })

  await test('one print holds the cover, the contents and all papers of an archived case', async () => {
    const { id } = (await list(mediator, 'mediation')).find((row) => row.state === 'archived')
    const filed = (await mediator('GET', `/records/${id}`)).body.documents.filter((d) => !d.void).length
    const sheets = await print(mediator, `/records/${id}/papers/all`, 'all')
    assert(sheets === 2 + filed, `${filed} documents take ${sheets} sheets`)
    await accessible(page, 'all papers of a case')
  })

  await test('five clauses fit one sheet, and the signatures of a long agreement stay with its terms', async () => {
    const { id } = (await list(mediator, 'mediation')).find((row) => row.state === 'mediating')
    async function agree(clauses) {
      const clause = '被申请人于2027年1月31日前一次性赔偿申请人房屋修缮费人民币6000元（大写：陆仟元整），并拆除越界的滴水檐。'
      const values = {
        facts: '张𬱖与邻居因翻建房屋时滴水檐越界、雨水排入院内发生争执，多次协商不成。'.repeat(3), manner: '当场以现金付清。', copies: 3,
        terms: Array.from({ length: clauses }, (_, i) => `${i + 1}．${clause}`).join('\n'), signed_on: '2026-03-01',
      }
      const fields = Object.fromEntries(Object.entries(values).map(([key, value]) => [`documents/agreement/0/${key}`, value]))
      const filed = await mediator('POST', `/records/${id}/steps/file`, { fields, inputs: { document: 'agreement', item: 0 } })
      assert(filed.status < 300, JSON.stringify(filed.body))
      return print(mediator, `/records/${id}/papers/agreement.0`, `agreement-of-${clauses}`)
    }
    assert((await agree(5)) === 1 && !(await page.getByText('以下无正文').count()), 'five clauses do not fit one sheet')
    assert((await agree(14)) === 2, 'fourteen clauses do not take two sheets')
    const closing = await page.locator('.together').innerText()
    for (const words of ['当场以现金付清', '以下无正文', '按指印', '印章', 'U+2CC56']) assert(closing.includes(words), `the closing lacks ${words}`)
  })

  await test('the monthly report takes at most four sheets', async () => {
    const months = (await leader('GET', '/reports')).body.items.slice(0, 2)
    let most = 0
    for (const { month } of months) {
      const { columns, places } = (await leader('GET', `/reports/${month}`)).body
      const cases = ['carried', 'new'].reduce((n, key) => n + places.total.figures[columns.findIndex((c) => c.key === key)], 0)
      const sheets = await print(leader, `/reports/${month}/paper`, `report-${month}-of-${cases}`)
      assert(sheets <= 4, `the report on ${cases} cases takes ${sheets} sheets`)
      most = Math.max(most, cases)
    }
    assert(most >= 22, `the larger month has only ${most} cases`)
  })
  await browser.close()
}
