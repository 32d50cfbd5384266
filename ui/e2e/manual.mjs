// The manual as its reader meets it: from a page's help link, by search, and with its pictures.
import { assert, until } from './kit.mjs'
import { picture } from './picture.mjs'

export default async function ({ url, context, signIn, test }) {
  const p = await signIn(await context({ viewport: { width: 1366, height: 768 } }), 'duty', '/app/duty')
  async function helpOfPage(title) {
    await p.waitForLoadState('load')
    await until('the page is drawn', async () => !(await p.locator('#page [aria-busy=true]').count()))
    const response = await p.request.get(url + (await p.locator('#page a[href^="/manual/"]').first().getAttribute('href')))
    assert((await response.text()).includes(`${title}</h1>`), `the help link does not lead to ${title}`)
  }

  await test('handover, emergency and report lead to their pages of the manual', async () => {
    await helpOfPage('值班的一天')
    await p.locator('.duty').waitFor()
    await picture(p, 'handover')
    await p.goto(`${url}/app/duty/now`)
    await p.getByText('山脚处有烟雾').first().waitFor()
    await helpOfPage('处置突发事件')
    await picture(p, 'emergency')
    await p.goto(`${url}/app/reports`)
    await p.getByText('已自动生成').waitFor()
    await helpOfPage('简报、报告和指标')
    await picture(p, 'report')
  })

  await test('the installation page prints on one A4 sheet in both languages', async () => {
    for (const lang of ['zh-CN', 'en']) {
      await p.goto(`${url}/manual/${lang}/install`)
      const sheets = (await p.pdf({ format: 'A4' })).toString('latin1').match(/\/Type\s*\/Page\b/g).length
      assert(sheets === 1, `${lang} takes ${sheets} sheets`)
    }
  })

  await test('the manual is searched, and the page that is found shows its picture', async () => {
    await p.goto(`${url}/manual/zh-CN`)
    await p.getByLabel('搜索手册').fill('怎么交班')
    await p.keyboard.press('Enter')
    await p.locator('.hit mark').first().waitFor()
    await p.locator('.hit a').first().click()
    await p.getByRole('heading', { name: '值班的一天', exact: true }).waitFor()
    await until('the picture is there', () => p.locator('main img').first().evaluate((img) => img.naturalWidth === 1366))
  })
}
