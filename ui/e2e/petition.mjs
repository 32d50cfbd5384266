// A petition from the proxy's mandate to the archive, with the county's review across a cut line, on the demo county.
import { accessible } from './accessible.mjs'
import { today } from './clock.mjs'
import { effort } from './effort.mjs'
import { act, assert, choose, offered, person, write } from './kit.mjs'
import { look, picture } from './picture.mjs'

const slow = 120_000 // ms for the boxes to come together on a busy machine
const subject = '鑫源纺织厂拖欠工资（虚构）'

export async function petitionTests({ county, township, lines, password, context, test }) {
  async function open(box, username, path) {
    const p = await (await context({ viewport: { width: 1366, height: 768 } })).newPage()
    await p.goto(box + path)
    await p.fill('input[autocomplete=username]', username)
    await p.fill('input[type=password]', password)
    await p.keyboard.press('Enter')
    await p.waitForSelector('.page')
    return p
  }
  const row = (p) => p.locator('tbody tr', { hasText: subject })
  const letter = (p, title) => p.locator('.letters li', { hasText: title })
  const note = (p, words) => p.locator('.notices').getByText(words).waitFor({ timeout: slow })
  const showLetters = (p) => p.locator('.tabbar').getByText('已出具的文书').click()
  async function prints(p, title, ...words) {
    await showLetters(p)
    const href = await letter(p, title).getByRole('link').first().getAttribute('href')
    const text = await (await p.request.get(new URL(href, p.url()).href)).text()
    for (const word of words) assert(text.includes(word), `${title} lacks ${word}`)
  }
  async function serve(p, title, how) {
    await showLetters(p)
    await letter(p, title).getByRole('button').click()
    await choose(p, 'f-how', how)
    await p.keyboard.press('Control+Enter')
    await letter(p, title).getByText(`${today()} ${how}送达`).waitFor()
  }
  let path, officer, hands
  const proxy = await open(township, 'village', '/app/new/petition')

  await test('a proxy takes the petition and the mandate in one form, and prints the mandate', async () => {
    await proxy.waitForSelector('#f-title')
    const counted = await effort(proxy)
    await proxy.fill('#f-title', subject)
    await proxy.fill('#f-content', '三十名工人两个月没有领到工资。')
    await proxy.fill('#f-claims', '要求补发工资。')
    await proxy.fill('#f-respondent', '鑫源纺织厂')
    await choose(proxy, 'f-channel', '信访代理')
    await choose(proxy, 'f-class', '申诉求决')
    await proxy.getByRole('button', { name: '添加信访人' }).click()
    await proxy.fill('#f-petitioners-0-name', '楼金花')
    await proxy.fill('#f-petitioners-0-phone', '13905850999')
    await proxy.fill('#f-people_count', '30')
    assert((await proxy.inputValue('#f-mandate_on')) === today(), 'the form does not ask for the mandate')
    assert(!(await proxy.locator('#f-level').count()), 'the form asks for the level')
    await look(proxy, 'petition-intake')
    await proxy.keyboard.press('Control+Enter')
    await proxy.waitForURL(/\/app\/r\//)
    path = new URL(proxy.url()).pathname
    await prints(proxy, '信访代理委托书', '楼金花', '13905850999')
    await counted.atMost('a petition by proxy', { forms: 1 })
    const duty = await person(township, 'duty')
    const alarms = (await duty('GET', '/alarms')).body.items
    assert(alarms.some((a) => a.reason === 'group_petition' && path.endsWith(a.record)), 'thirty people raise no alarm')
  })

  await test('the officer answers in 3 forms, and each letter appears with its step', async () => {
    officer = await open(township, 'petition', path)
    hands = await effort(officer)
    await act(officer, '登记')
    await act(officer, '受理', async () => {
      await write(officer, 'f-accepted_on', today())
      await choose(officer, 'f-legal_route', '信访程序办理')
    })
    await serve(officer, '受理告知书', '邮寄')
    assert((await officer.locator('.letters li').count()) === 2, 'a letter exists without its step')
    await act(officer, '出具处理意见', async () => {
      await choose(officer, 'f-decision', '部分支持')
      await officer.fill('#f-reply', '经核实，拖欠一个月工资属实，已责令补发。')
      await officer.fill('#f-basis', '《保障农民工工资支付条例》第三条。')
      await write(officer, 'f-replied_on', today())
    })
    await prints(officer, '处理意见书', '枫桥镇人民政府（印章）', '请求诸暨市人民政府复查')
    await hands.atMost('a petition to its answer', { forms: 3 })
  })

  await test('a leader takes it in charge with one press and finds it in the list', async () => {
    const leader = await open(township, 'leader', path)
    const counted = await effort(leader)
    await act(leader, '包案')
    await counted.click(leader.getByRole('navigation').getByRole('link', { name: /包案/ }))
    await row(leader).waitFor()
    await counted.atMost('taking a petition in charge', { forms: 0 })
    await leader.context().close()
  })

  await test('the proxy finds the answer in the inbox, reads the number and serves the letter', async () => {
    await proxy.goto(`${township}/app`)
    await row(proxy).getByText('答复待转交').waitFor()
    await look(proxy, 'petition-proxy-inbox')
    await row(proxy).getByText('查看答复').click()
    await proxy.locator('.person .facts > div', { hasText: '电话' }).getByRole('button').click()
    await proxy.getByRole('dialog').waitFor()
    await look(proxy, 'petition-reveal')
    await proxy.keyboard.press('Enter')
    await proxy.locator('a[href="tel:13905850999"]').waitFor()
    await serve(proxy, '处理意见书', '代理员转交')
    await proxy.context().close()
  })

  await test('the township cannot review itself; the county gets the petition when the line is back, and decides in 1 form', async () => {
    const demo = await (await context()).newPage()
    await demo.goto(lines)
    const town = demo.locator('.town').first()
    await town.getByText('与县中心完全一致').first().waitFor({ timeout: slow })
    await town.getByRole('button', { name: '切断线路' }).click()
    await town.getByRole('button', { name: '恢复线路' }).waitFor()
    await act(officer, '登记复查申请')
    await (await offered(officer, '登记复查意见')).click()
    await officer.fill('#f-review_organ', '枫桥镇人民政府')
    await choose(officer, 'f-review_decision', '部分支持')
    await officer.fill('#f-review_text', '维持。')
    await officer.keyboard.press('Control+Enter')
    await officer.locator('.step').getByText('须由原机关的上一级机关复查').first().waitFor()
    await look(officer, 'petition-refused')
    await officer.locator('.step').getByRole('button', { name: '取消' }).click()
    hands = await effort(officer)
    await act(officer, '报诸暨市复查')
    await note(officer, '待送到诸暨市复查')
    await look(officer, 'petition-waits')
    await town.getByRole('button', { name: '恢复线路' }).click()
    await note(officer, '诸暨市正在复查')
    await demo.context().close()

    const reviewer = await open(county, 'officer', '/app')
    await row(reviewer).getByText('枫桥镇报请复查').waitFor({ timeout: slow })
    await look(reviewer, 'petition-county-inbox')
    const counted = await effort(reviewer)
    await row(reviewer).getByText('出具复查意见').click()
    await prints(reviewer, '处理意见书', '已责令补发')
    await look(reviewer, 'petition-county-page')
    await act(reviewer, '出具复查意见', async () => {
      await choose(reviewer, 'f-decision', '予以支持')
      await reviewer.getByLabel('事实、理由和依据').fill('经查工资台账，拖欠的是两个月工资，应当全额补发。')
      await accessible(reviewer, 'the form of the review')
      await look(reviewer, 'petition-county-form')
    })
    await prints(reviewer, '复查意见书', '诸暨市人民政府（印章）', '应当全额补发', '信复查〔')
    await counted.atMost('the review at the county', { forms: 1 })
    await reviewer.context().close()
  })

  await test('the township serves the review, records the final one and archives; every letter stays', async () => {
    await officer.locator('.head').getByText('已复查', { exact: true }).waitFor({ timeout: slow })
    await serve(officer, '复查意见书', '当面')
    await act(officer, '登记复核申请')
    await act(officer, '登记复核意见', async () => {
      await officer.fill('#f-rereview_organ', '绍兴市人民政府')
      await choose(officer, 'f-rereview_decision', '予以支持')
      await officer.fill('#f-rereview_text', '维持复查意见。')
    })
    await act(officer, '办结')
    await officer.getByText('复核终结').first().waitFor({ state: 'attached' })
    await act(officer, '归档', () => choose(officer, 'f-retention', '永久'))
    await hands.atMost('from the request for a review to the archive', { forms: 4 })
    const titles = (await officer.locator('.letters a').allInnerTexts()).join(' ')
    assert(titles === '信访代理委托书 受理告知书 送达回证 处理意见书 送达回证 复查意见书 送达回证', `the file has ${titles}`)
    await accessible(officer, 'an archived petition')
    await picture(officer, 'petition')
    await look(officer, 'petition-archived')
  })

  await test('the petition officer sees who is complained of, by how many and through which channels', async () => {
    await officer.getByRole('navigation').getByRole('link', { name: '统计考核' }).click()
    const bar = officer.getByRole('button', { name: /鑫源纺织厂（信访代理 1 件）/ })
    await bar.getByText('1 件 30 人').waitFor()
    await accessible(officer, 'the analysis of petitions')
    await look(officer, 'petition-analysis')
    await bar.click()
    await officer.getByRole('dialog').getByText(subject).waitFor()
  })

  await test('a closed petition is reviewed, sent back, mediated and withdrawn, each in one form', async () => {
    const clerk = await person(township, 'petition')
    const fields = { title: '补偿款少发（虚构）', content: '少发八千元。', channel: 'visit', class: 'claim', legal_route: 'petition', type: '99' }
    const { id } = (await clerk('POST', '/records', { kind: 'petition', fields: { ...fields, 'petitioners/0/name': '孙试三' } })).body
    const reply = { decision: 'partly', reply: '补发一半。', basis: '补偿方案', replied_on: today() }
    const steps = { register: {}, accept: { accepted_on: today() }, reply, serve: { served_on: today() } }
    for (const [step, fields] of Object.entries(steps)) await clerk('POST', `/records/${id}/steps/${step}`, { fields })
    officer = await open(township, 'petition', `/app/r/${id}`)
    await act(officer, '办结', async () => {
      await officer.locator('.step label', { hasText: '已落实' }).first().click()
      await look(officer, 'petition-closing')
    })
    await note(officer, '还可以申请复查')
    await act(officer, '登记复查申请', () => officer.getByLabel('信访人何时、为何提出申请').fill('今天来访，认为面积算错。'))
    await act(officer, '登记复查意见', async () => {
      await officer.fill('#f-review_organ', '诸暨市自然资源局')
      await choose(officer, 'f-review_decision', '撤销原意见，责令重新办理')
      await officer.fill('#f-review_text', '面积认定不清。')
    })
    await note(officer, '上级已撤销原处理意见')
    await look(officer, 'petition-remanded')
    await act(officer, '转交调解', async () => {
      await choose(officer, 'f-consent', '本人当面表示')
      await officer.fill('#f-case', '补偿款分配纠纷')
      await officer.fill('#f-other', '孙试四')
      await officer.getByLabel('纠纷事实').fill('兄弟二人对分配有争议。')
      await look(officer, 'petition-mediation')
    })
    await note(officer, '正在调解')
    await act(officer, '信访人撤回', async () => {
      await choose(officer, 'f-consent', '本人书面表示')
      await officer.getByLabel('信访人何时、为何撤回').fill('今天来访，已自行和解。')
    })
    await note(officer, '待领导或另一名信访专员核对')
    await look(officer, 'petition-withdrawn')
    for (const paper of ['withdrawal', 'proof.opinion']) {
      await officer.goto(`${township}/api/v1/records/${id}/papers/${paper}`)
      await officer.getByText('孙试三').first().waitFor()
      await look(officer, `petition-${paper}`)
    }
  })
}
