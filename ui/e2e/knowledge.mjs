// Knowledge stands beside the case: a law is imported once and found by its number, the release brings guides and a
// responsibility list, and a typical case can be read although it names nobody.
import { accessible } from './accessible.mjs'
import { effort } from './effort.mjs'
import { act, assert, person, pick, until } from './kit.mjs'
import { look } from './picture.mjs'

// Two articles of the Civil Code, which is outside copyright.
const law = `中华人民共和国民法典
（2020年5月28日第十三届全国人民代表大会第三次会议通过）
目 录
第二编 物权
第七章 相邻关系
第二编 物权
第七章 相邻关系
第二百八十八条 不动产的相邻权利人应当按照有利生产、方便生活、团结互助、公平合理的原则，正确处理相邻关系。
第二百九十条 不动产权利人应当为相邻权利人用水、排水提供必要的便利。
对自然流水的利用，应当在不动产的相邻权利人之间合理分配。对自然流水的排放，应当尊重自然流向。
`

/** Enters a case about eaves that has ended, and returns its id. */
async function endedCase(url) {
  const mediator = await person(url, 'mediator')
  const committee = (await mediator('GET', '/organisations')).body.items.find((o) => o.level === 'committee').code
  const fields = {
    title: '骆建国与陈水根屋檐滴水纠纷', type: '0201', source: 'application', committee, outcome: 'oral',
    assigned: [(await mediator('GET', '/session')).body.user.id],
    facts: '陈水根的屋檐越界，雨水冲坏骆建国的墙。水根妻子不肯赔陆仟元整，老骆要求修好。邻居谷建华当时在场，电话１３８００００２３０１。',
  }
  for (const [n, [name, role]] of [['骆建国', 'applicant'], ['陈水根', 'respondent']].entries()) {
    Object.assign(fields, { [`parties/${n}/name`]: name, [`parties/${n}/role`]: role, [`parties/${n}/consent`]: 'given' })
  }
  const justice = await person(url, 'justice')
  const { status, body } = await justice('POST', '/records', { kind: 'mediation', step: 'import', fields })
  assert(status < 300, JSON.stringify(body))
  return body.id
}

export default async function ({ url, context, signIn, test }) {
  const open = async (who, path) => signIn(await context({ viewport: { width: 1366, height: 768 } }), who, path)
  const eaves = await endedCase(url)

  await test('a register is imported again, and its trial says what is updated', async () => {
    const duty = await open('duty', '/app/import?kind=shelter')
    const upload = (rows) => pick(duty.locator('[data-form] input[type=file]').first(), {
      name: '避灾点.csv', mimeType: 'text/csv', buffer: Buffer.from(['名称,类别,可容纳人数,联系电话,所在村（社区）,高德经度,高德纬度', ...rows].join('\n')),
    })
    await upload(['试一礼堂,文化礼堂,200,13800001701,枫源村,,'])
    await duty.getByRole('button', { name: '导入 1 行' }).click()
    await duty.getByRole('heading', { name: /已导入/ }).waitFor()
    await until('the page is ready again', () => duty.getByRole('button', { name: /模板/ }).first().isEnabled())
    await upload(['试一礼堂,文化礼堂,350,13800001701,枫源行政村,120.4255,29.7557', '试二礼堂,文化礼堂,80,13800001702,枫源村,,'])
    await duty.getByText('新增 1 条，更新已有的 1 条').waitFor()
    await duty.getByText('已换算成 WGS-84').scrollIntoViewIfNeeded()
    await look(duty, 'register-again')
    await duty.getByRole('button', { name: '导入 2 行' }).click()
    await duty.getByRole('heading', { name: /已导入/ }).waitFor()
  })

  await test('a law is imported once in one form, and the guide beside a case leads to its article', async () => {
    const justice = await open('justice', '/app/registers?register=reference')
    await justice.getByText('相邻纠纷调解指引').waitFor()
    const hands = await effort(justice)
    await hands.click(justice.getByRole('link', { name: '导入法律或表格' }))
    const upload = () => pick(justice.locator('[data-form] input[type=file]').first(),
      { name: '下载.txt', mimeType: 'text/plain', buffer: Buffer.from(law) })
    await upload()
    await justice.getByText('《中华人民共和国民法典》，共 2 条').waitFor()
    await justice.getByText('没有找到第1至287条、第289条').scrollIntoViewIfNeeded()
    await look(justice, 'knowledge-import')
    await hands.click(justice.getByRole('button', { name: '导入 2 行' }))
    await justice.getByRole('heading', { name: /已导入/ }).waitFor()
    await hands.atMost('import a law', { forms: 1, clicks: 2 })
    await until('the page is ready again', () => justice.getByRole('button', { name: /模板/ }).first().isEnabled())
    await upload()
    await justice.getByText(/2 条都已在调解资料中/).waitFor()

    const mediator = await open('mediator', `/app/r/${eaves}`)
    await mediator.locator('.guide summary', { hasText: '相邻纠纷调解指引 · 范本' }).click()
    await mediator.locator('.guide').getByText(/请按本地情况/).waitFor()
    await mediator.locator('.cases summary').click()
    await mediator.locator('.cases').getByText('相邻纠纷怎么调').waitFor()
    await accessible(mediator, 'a case with its guide')
    await look(mediator, 'knowledge-guide')
    await mediator.locator('.guide').getByRole('link', { name: '民法典第290条' }).click()
    const article = mediator.getByRole('link', { name: /中华人民共和国民法典第290条/ }).first()
    await article.waitFor()
    await article.click()
    await mediator.getByText(/应当尊重自然流向/).first().waitFor()
    await mediator.getByText(/第二编 物权 · 第七章 相邻关系/).first().waitFor()
  })

  await test('a shipped responsibility is in use, is changed in one form, and is turned off with one click', async () => {
    const duty = await open('duty', '/app/registers?register=duty_item')
    const row = (title) => duty.locator('.shipped tr', { hasText: title })
    await row('法律咨询').getByText('枫桥司法所').waitFor()
    await accessible(duty, 'the shipped responsibilities')
    const hands = await effort(duty)
    await hands.click(duty.getByRole('button', { name: '修改 法律咨询' }))
    await duty.locator('dialog').getByText('枫桥司法所').first().waitFor()
    await hands.press('Control+Enter')
    await duty.locator('.register').getByRole('link', { name: '法律咨询' }).waitFor()
    await row('法律咨询').getByText('按本单位的同名条目').waitFor()
    await hands.click(duty.getByRole('button', { name: '停用 快递' }))
    await row('快递').getByText('已停用').waitFor()
    await hands.atMost('change one responsibility and turn off another', { forms: 1, clicks: 2 })
    await look(duty, 'knowledge-duties')
  })

  await test('a typical case calls the parties 甲 and 乙, and its approver is told that names may remain', async () => {
    const writer = await open('mediator', `/app/r/${eaves}`)
    const make = writer.getByRole('link', { name: /整理成典型案例/ })
    await make.waitFor()
    const writing = await effort(writer)
    await writing.click(make)
    await writer.getByText(/自动隐去可能有遗漏/).waitFor()
    await writing.click(writer.locator('#f-points'))
    await writing.type('先看现场')
    await writing.click(writer.getByRole('button', { name: '保存，待审核' }))
    await writer.waitForURL(/\/app\/r\//)
    await writing.atMost('write a typical case', { forms: 1, clicks: 3 })

    const leader = await open('leader', new URL(writer.url()).pathname)
    await leader.getByText(/文中仍可能留有人名/).waitFor()
    await leader.getByText('乙的屋檐越界，雨水冲坏甲的墙。乙妻子不肯赔约6000元，甲要求修好。邻居某某当时在场，电话某号码。').first().waitFor()
    await look(leader, 'knowledge-example')
    const approving = await effort(leader)
    await act(leader, '审核发布')
    await leader.getByText('已发布').first().waitFor()
    await approving.atMost('approve a typical case', { forms: 1 })
  })
}
