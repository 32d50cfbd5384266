// A person asks to see their data, and then to have it erased. The desk takes the request, and a leader reviews what is found.
import { accessible } from './accessible.mjs'
import { act, assert, choose, offered, person, write } from './kit.mjs'
import { look } from './picture.mjs'

const [name, idcard, phone] = ['闻人秋棠', '330681198001011232', '13705750001']

export default async function ({ url, context, signIn, test }) {
  const duty = await person(url, 'duty')
  async function post(path, body) {
    const answer = await duty('POST', path, body)
    assert(answer.status < 300, JSON.stringify(answer.body))
    return answer.body
  }
  const event = (fields) => post('/records', { kind: 'event', step: 'register', fields: { type: '01', ...fields } })
  const own = { 'people/0/name': name, 'people/0/idcard': idcard }
  const road = await event({ ...own, title: '申请修路，高坡积水', place: '老桥东头', content: '雨天积水，外号黑皮的人也摔过。' })
  await post(`/records/${road.id}/steps/file_only`, {})
  await event({ ...own, title: '排水沟堵塞', content: '邻居端木长青（13905750002）堆放砖块。', 'people/1/name': '端木长青' })
  await event({ title: '申请临时救助', 'people/0/name': '淳于海', content: `由${name}陪同前来。` })

  async function review(id) {
    const leader = await signIn(await context(), 'leader', '/app/approvals')
    await leader.locator('.queue tbody tr', { hasText: '本人信息' }).getByRole('link', { name: '查找并审核' }).click()
    await leader.waitForURL(`**/app/r/${id}*`)
    await (await offered(leader, '查找并审核')).click()
    const dialog = leader.locator('dialog[open]')
    await dialog.locator('.finding').first().waitFor()
    return { leader, dialog, card: (words) => dialog.locator('.finding', { hasText: words }) }
  }
  async function approve({ leader, dialog }) {
    await dialog.getByRole('button', { name: '审核通过' }).click()
    await dialog.waitFor({ state: 'detached' })
    const [paper] = await Promise.all([leader.context().waitForEvent('page'), leader.getByRole('link', { name: '打印答复书' }).click()])
    await paper.getByText('人民法院').waitFor()
    return paper
  }

  await test('a person gets their data, with others blacked out, after a leader has read it', async () => {
    const desk = await signIn(await context(), 'duty', '/app/new/data_request')
    await write(desk, 'f-reporter_name', name)
    await write(desk, 'f-idcard', idcard)
    await write(desk, 'f-reporter_phone', phone)
    await choose(desk, 'f-type', '查阅本人信息')
    await look(desk, 'request')
    await desk.keyboard.press('Control+Enter')
    await desk.waitForURL(/\/app\/r\//)
    await act(desk, '核验身份', () => choose(desk, 'f-proof', '本人出示身份证件'))
    await look(desk, 'verified')

    const seen = await review(new URL(desk.url()).pathname.split('/').pop())
    const { leader, dialog, card } = seen
    assert(await dialog.getByRole('button', { name: '审核通过' }).isDisabled(), 'a mere mention is given without a choice')
    await card('临时救助').getByLabel('提供', { exact: true }).check()
    await card('申请修路').getByLabel('不是人名 事件名称').check()
    await card('申请修路').getByLabel('隐去 发生地点').check()
    await dialog.getByLabel('另需涂黑的字词').fill('摔过')
    await look(leader, 'review')
    await accessible(leader, 'the review of a request')
    const paper = await approve(seen)
    await look(paper, 'answer')
    const text = await paper.innerText('body')
    for (const words of ['申请修路，高坡积水', idcard, '堆放砖块', '陪同前来', '查阅过的单位']) assert(text.includes(words), `the answer lacks ${words}`)
    for (const words of ['端木长青', '13905750002', '淳于海', '临时救助', '老桥东头', '摔过']) assert(!text.includes(words), `the answer has ${words}`)

    await desk.reload()
    await act(desk, '送达答复', () => choose(desk, 'f-way', '当面交付'))
    await desk.locator('.head').getByText('已答复').first().waitFor()
    assert(!(await desk.getByRole('link', { name: '打印答复书' }).count()), 'the desk is offered what only a leader may read')
    for (const p of [desk, leader]) await p.context().close()
  })

  await test('an erasure waits for a second person, and the answer says what is kept', async () => {
    const { id } = await post('/records', { kind: 'data_request', fields: { reporter_name: name, idcard, type: 'erase' } })
    await post(`/records/${id}/steps/verify`, { inputs: { proof: 'in_person' } })
    const seen = await review(id)
    const { leader, card } = seen
    assert(await card('排水沟').getByLabel('删除', { exact: true }).isDisabled(), 'an open matter can be erased')
    await card('临时救助').getByLabel('与申请无关').check()
    await look(leader, 'review-erase')
    const paper = await approve(seen)
    await look(paper, 'answer-erase')
    const text = await paper.innerText('body')
    for (const words of ['尚未删除', '仍在办理']) assert(text.includes(words), `the answer lacks ${words}`)
    await leader.getByText('等另一人同意清除').first().waitFor()
    await look(leader, 'waiting')

    const mayor = await signIn(await context(), 'mayor', `/app/r/${road.id}`)
    await mayor.getByRole('button', { name: '同意清除' }).first().waitFor()
    for (const p of [mayor, leader]) await p.context().close()
  })

  await test('a phone sends the leader to a PC for the review', async () => {
    const { id } = await post('/records', { kind: 'data_request', fields: { reporter_name: name, idcard, type: 'see' } })
    await post(`/records/${id}/steps/verify`, { inputs: { proof: 'in_person' } })
    const leader = await signIn(await context({ viewport: { width: 390, height: 800 } }), 'leader', `/m#r/${id}`)
    await leader.getByRole('button', { name: '查找并审核' }).first().click()
    await leader.getByText('请在电脑上打开这件申请').waitFor()
    await look(leader, 'phone')
    await leader.context().close()
  })
}
