// A quarrel from its registration to the archive, with its forms counted; and a case that does not go the short way.
import { accessible } from './accessible.mjs'
import { today } from './clock.mjs'
import { effort } from './effort.mjs'
import { act, assert, choose, offered, openMore, person, tick, until, write } from './kit.mjs'
import { look, lookAtPrint, picture } from './picture.mjs'

const day = today()
const doc = (type, key, n = 0) => `f-documents-${type}-${n}-${key}`
const terms = `#${doc('agreement', 'terms')}`
const viewport = { width: 1366, height: 768 }
const button = (p, name) => p.getByRole('button', { name, exact: true })

/** Presses the page's one main button, which must name the given step. */
async function next(p, step) {
  const main = p.locator('.actions .btn.main:not(.details)')
  await until(`the main button is ${step}`, async () => (await main.allInnerTexts()).map((text) => text.trim()).join() === step)
  await main.click()
}
async function submit(p, words) {
  const send = p.locator('.step .send')
  const { y, height } = await send.boundingBox()
  assert(y + height <= viewport.height && (await send.innerText()).includes(words), `${words} is not on the screen`)
  await send.click()
  await p.waitForSelector('.step', { state: 'detached' }).catch(async () => {
    throw new Error(`${words}: ${(await p.locator('.step .error, .step .field-error').allInnerTexts()).join(' ')}`)
  })
}
/** Returns the text of the paper behind a link of the case's notice. */
async function print(p, link, name) {
  const [paper] = await Promise.all([p.context().waitForEvent('page'), p.locator('.case-notice').getByRole('link', { name: link }).click()])
  await paper.waitForSelector('h1')
  await lookAtPrint(paper, name)
  const text = await paper.locator('body').innerText()
  await paper.close()
  return text
}
const holds = (text, ...words) => words.forEach((word) => assert(text.includes(word), `${word} is missing in: ${text.slice(0, 1500)}`))

async function registerAndAccept(p) {
  await p.fill('#f-title', '屋檐滴水纠纷（测试）')
  await choose(p, 'f-type', '通风采光')
  await choose(p, 'f-source', '当事人申请')
  assert((await p.locator('form, main').first().innerText()).includes('寿德明'), 'a mediator takes their own cases')
  await p.fill('#f-facts', '邻居翻建后，屋檐水滴进申请人的院子，墙面受潮。')
  await p.fill('#f-claims', '要求改道排水并补偿修墙费用。')
  await p.getByRole('button', { name: '添加当事人' }).click()
  await p.fill('#f-parties-0-name', '钱某某')
  await choose(p, 'f-parties-0-role', '申请人')
  await p.keyboard.press('Control+Enter')
  await p.waitForURL(/\/app\/r\//)

  await next(p, '受理')
  await p.fill('#f-parties-1-name', '孙某某')
  assert((await p.inputValue('#f-parties-0-name')) === '钱某某', 'the applicant is asked for again')
  for (const n of [0, 1]) await choose(p, `f-parties-${n}-consent`, '同意调解')
  await choose(p, 'f-violence_check', '未发现')
  await write(p, 'f-meet_at', `${day} 00:01`)
  await p.fill('#f-meet_place', '镇调解室')
  await look(p, 'settle-accept')
  await accessible(p, 'the form that accepts a case')
  await submit(p, '受理并约定调解')
  assert(!(await p.locator('.undo-notice').innerText()).includes('撤销'), 'an undo is offered that takes back only a part')
  assert(/人调〔\d{4}〕\d{4}号/.test(await p.locator('.head .number').innerText()), 'no case number')
}

async function meetAndAgree(p) {
  await next(p, '记录调解')
  await p.fill('#f-sessions-0-content', '双方各自陈述，调解员讲解相邻关系的规定，双方达成一致。')
  const known = [await p.inputValue('#f-sessions-0-held_at'), await p.inputValue('#f-sessions-0-place')]
  assert(known.join() === `${day} 00:01,镇调解室`, `the meeting is asked for again: ${known}`)
  await choose(p, 'f-sessions-0-result', '达成协议')
  await choose(p, 'f-performance_kind', '限期履行')
  for (const clause of ['排水改道', '补偿损失', '就此了结']) await button(p, clause).click()
  await p.fill('#f-agreed_amount', '6,000')
  await p.fill('#f-perform_by', '2099年12月31日') // typed, and not confirmed
  await p.keyboard.press('Control+Enter')
  const refusal = p.locator('.step .notes .error')
  await refusal.waitFor()
  holds(await refusal.innerText(), '告知权利义务', '核对各方的身份证件', '【位置】还没有填写')
  await tick(p, '已向各方告知权利义务')
  await tick(p, '已核对各方身份证件')
  await look(p, 'settle-session-top')
  await p.fill(terms, (await p.inputValue(terms)).replace('【位置】', '东侧屋檐'))
  await look(p, 'settle-session')
  await p.locator(terms).scrollIntoViewIfNeeded()
  await picture(p, 'agreement', p.locator('.step .panel'))
  await accessible(p, 'the form of a meeting')
  await submit(p, '记录并拟好协议书')
}

async function shortWay({ context, signIn, test }) {
  let p
  await test('a quarrel takes three forms to the signed agreement, four to the archive, and one print for signing', async () => {
    p = await signIn(await context({ viewport }), 'mediator', '/app/new/mediation')
    await p.waitForSelector('#f-title')
    const job = await effort(p)
    await registerAndAccept(p)
    holds(await print(p, '打印调解通知书', 'notice'), '钱某某、孙某某', '00时01分在镇调解室')
    await look(p, 'settle-accepted')
    await p.getByRole('link', { name: '工作台' }).first().click()
    await p.locator('.side .line:has-text("屋檐滴水纠纷") + .place', { hasText: '镇调解室' }).waitFor()
    await look(p, 'settle-workbench')
    await p.goBack()

    await meetAndAgree(p)
    const papers = await print(p, '打印全部文书', 'signing')
    holds(papers, '人民调解申请书', '权利义务告知书', '身份证明', '人民调解记录', '墙面受潮', '于2099年12月31日前在东侧屋檐', '人民币陆仟元整（¥6,000.00）', '一式3份')
    assert(!papers.includes('草稿') && (await p.locator('.head .tag').allInnerTexts()).join().includes('调解中'), 'signed before it was printed')
    await look(p, 'settle-signing')
    await next(p, '确认已签字盖章')
    await until('the agreement stands', async () => (await p.locator('.head .tag').allInnerTexts()).join().includes('达成书面协议'))
    holds(await p.locator('.fill-side').innerText(), '000.00', '2099-12-31')
    await job.atMost('a dispute to its signed agreement', { forms: 3 })

    await next(p, '回访')
    await choose(p, doc('follow_up', 'result'), '已履行')
    await p.fill(`#${doc('follow_up', 'content')}`, '落水管已装好，补偿款已付清。')
    await choose(p, 'f-rest', '已经付清')
    await choose(p, 'f-retention', '10 年')
    await look(p, 'settle-closing')
    await accessible(p, 'the form that ends a case')
    await submit(p, '回访并归档')
    await until('archived', async () => (await p.locator('.head .tag').allInnerTexts()).join().includes('已归档'))
    await job.atMost('a dispute to the archive', { forms: 4 })
    const [, number, mark] = /(\S+调卷〔\d{4}〕\d{4}号)\s+档号 (\d+-TJ·\d{4}-D10-\d{4})/.exec(await p.locator('.case-notice').innerText())
    holds(await print(p, '打印全部文书', 'dossier'), number, mark, '回访记录', '寿德明')
    await look(p, 'settle-archived')
    await button(p, '卷宗').click()
    holds(await p.locator('.dossier').innerText(), '材料齐全')
    await accessible(p, 'an archived case')
  })

  await test('every paper of the dossier opens, laid out for A4', async () => {
    await (await offered(p, '打印…')).click()
    const links = await p.locator('article a[href*="/papers/"]:not([download])').evaluateAll((all) => [...new Set(all.map((a) => a.href))])
    assert(links.length >= 15, `${links.length} papers`)
    const paper = await p.context().newPage()
    for (const link of links) {
      const r = await paper.goto(link)
      assert(r.ok(), `${link} answers ${r.status()}`)
      assert((await paper.locator('h1').count()) >= 1, `${link} has no title`)
    }
    const pdf = await paper.pdf({ preferCSSPageSize: true })
    assert(/\/MediaBox\s*\[\s*0 0 59[45]\S* 84[12]/.test(pdf.toString('latin1')), 'it is not A4')
    await p.context().close()
  })
}

/** Makes a case through the API, as an older client does, whose meeting ended in agreement and has no paper yet. */
async function agreedWithoutPapers(url) {
  const call = await person(url, 'mediator')
  const { body: { user, grants } } = await call('GET', '/session')
  const party = (n, name, role) => ({ [`parties/${n}/name`]: name, [`parties/${n}/role`]: role, [`parties/${n}/consent`]: 'given' })
  const { body: { id } } = await call('POST', '/records', { kind: 'mediation', fields: {
    title: '承包地流转费纠纷（测试）', type: '0901', source: 'application', committee: grants[0].organisation, assigned: [user.id],
    facts: '流转费两年未付。', claims: '付清流转费。', ...party(0, '周某某', 'applicant'), ...party(1, '吴某某', 'respondent'),
  } })
  await call('POST', `/records/${id}/steps/accept`, { fields: { violence_check: 'none' } })
  await call('POST', `/records/${id}/steps/session`, { fields: { 'sessions/0/held_at': Date.now(), 'sessions/0/result': 'agreed' } })
  return id
}

async function longWay({ url, context, signIn, test }) {
  let p
  async function file(title, fill, opener = button(p, `制作 ${title}`)) {
    await opener.click()
    await p.waitForSelector('.step')
    await fill()
    await submit(p, '')
  }
  await test('an office changes a model clause, and a draft is revised before it is signed', async () => {
    p = await signIn(await context({ viewport }), 'mediator', `/app/r/${await agreedWithoutPapers(url)}`)
    await next(p, '拟写协议书')
    await button(p, '编辑条款').click()
    await button(p, '支付流转费').click()
    await p.fill('#f-clause-content', '被申请人【履行期限】经村会计付清流转费【金额】。')
    await look(p, 'settle-clause')
    await accessible(p, 'the editor of clauses')
    await button(p, '保存条款').click()
    await button(p, '支付流转费（本地）').click()
    await choose(p, 'f-performance_kind', '即时履行')
    await p.fill('#f-agreed_amount', '1200')
    await tick(p, '已向各方告知权利义务')
    await tick(p, '已核对各方身份证件')
    await submit(p, '保存协议书')
    await button(p, '修改协议书').click()
    await p.fill('#f-agreed_amount', '1,280.5')
    await submit(p, '保存协议书')
    holds(await print(p, '打印全部文书', 'revised'), '当场经村会计付清流转费人民币壹仟贰佰捌拾元伍角（¥1,280.50）')
    await act(p, '确认已签字盖章', async () => { // The form behind the button takes the signatures one by one.
      assert((await p.inputValue('#f-agreed_on')) === day, 'the date of the agreement is asked again')
      for (const n of [0, 1]) await p.locator('.step .item').nth(n).locator('.check', { hasText: '已在协议上签字' }).click()
      await tick(p, '调解员已签名')
      await tick(p, '已加盖调委会印章')
    })
    await until('the sum stands', async () => /1,?280\.50/.test(await p.locator('.fill-side').innerText()))
  })

  await test('the court is asked with each check once, and the archive says what the dossier lacks', async () => {
    await button(p, '卷宗').click()
    await file('司法确认有关材料', () => write(p, doc('judicial_confirmation', 'court'), '枫桥人民法庭'))
    await act(p, '申请司法确认', async () => {
      assert((await p.inputValue('#f-confirmation_applied_on')) === day, 'the date of the application is asked again')
      assert((await p.locator('.step .check', { hasText: '已核对' }).count()) === 1, 'one check has two ticks')
      await tick(p, '已核对')
      await tick(p, '双方共同申请')
    })
    await act(p, '法院确认有效', () => write(p, 'f-confirmed_on', day))
    await act(p, '履行完毕', () => choose(p, 'f-rest', '已经付清'))
    await openMore(p, '结案')
    await p.locator('.step .note', { hasText: '缺第 7 项' }).waitFor()
    assert((await p.locator('.step .check', { hasText: '民转刑' }).count()) === 1, 'one fact has two ticks')
    await submit(p, '结案')
    holds(await p.locator('.dossier').innerText(), '材料不齐')
    await look(p, 'settle-lacking')
    await file('人民调解申请书', async () => {
      assert((await p.inputValue(`#${doc('application', 'facts')}`)).includes('两年未付'), 'known facts are asked again')
      await tick(p, '自愿接受调解')
    }, p.locator('.blocked', { hasText: '立卷归档' }).getByRole('button', { name: '去补上' }))
    await file('人民调解记录', async () => {
      await write(p, doc('mediation_record', 'place'), '调解室')
      await write(p, doc('mediation_record', 'content'), '双方同意付清。')
    })
    await until('the record is filed', async () => !(await p.locator('.dossier').innerText()).includes('缺第 7 项'))
    await next(p, '立卷')
    await choose(p, 'f-retention', '永久')
    await submit(p, '立卷归档')
    await p.locator('.case-notice', { hasText: '-Y-' }).waitFor()
    holds(await p.locator('.dossier').innerText(), '材料齐全')
    await p.context().close()
  })
}

async function money({ url, context, signIn, test }) {
  await test('a correction follows a name, asks which sum is meant, and reopens the debt', async () => {
    const p = await signIn(await context({ viewport }), 'mediator', `/app/r/${await agreedWithoutPapers(url)}`)
    const card = (words) => p.locator('.settlement', { hasText: words }).waitFor()
    await next(p, '拟写协议书')
    await choose(p, 'f-performance_kind', '即时履行')
    await p.fill('#f-agreed_amount', '800')
    await button(p, '支付款项').click()
    await tick(p, '已向各方告知权利义务')
    await tick(p, '已核对各方身份证件')
    await submit(p, '保存协议书')
    await next(p, '确认已签字盖章')
    await button(p, '添一笔付款').click()
    await p.fill(`#${doc('performance_proof', 'amount')}`, '400')
    await submit(p, '登记付款')
    await act(p, '履行完毕', async () => {
      await choose(p, 'f-rest', '对方全部放弃')
      await p.fill('#step-note', '申请人来电话说不要了')
      await look(p, 'settle-rest')
    })
    await card('已结清')

    await button(p, '更正协议').click()
    await p.fill('#f-parties-1-name', '吴某甲')
    await p.fill('#f-agreed_amount', '300')
    await p.locator('.step .note', { hasText: '多 100 元' }).waitFor()
    await p.fill('#f-agreed_amount', '1600')
    holds(await p.inputValue(terms), '被申请人吴某甲', '1,600.00')
    await p.fill(terms, `${await p.inputValue(terms)}逾期另付200元。`)
    await p.locator('.step .send').click()
    await p.fill('#f-agreed_sum', '1600')
    await look(p, 'settle-which-sum')
    await submit(p, '保存协议书')
    await card('签字后案件回到履行中')
    await button(p, '确认更正稿已签字盖章').click()
    await submit(p, '确认')
    await card('尚欠 800 元')
    await p.locator('.head .tag', { hasText: '履行中' }).waitFor()
    await look(p, 'settle-reopened')

    await button(p, '作废这笔放弃').click()
    await p.fill('#step-note', '记错了')
    await submit(p, '作废')
    await openMore(p, '登记放弃余款')
    await p.fill('#f-amount', '200')
    await p.fill('#step-note', '申请人当面说的')
    await submit(p, '登记放弃余款')
    await card('尚欠 1,000 元')
    await next(p, '登记付款')
    await submit(p, '登记付款')
    await act(p, '履行完毕', () => {})
    await p.locator('.head .tag', { hasText: '已履行' }).waitFor()
    await p.context().close()
  })
}

async function endings({ url, context, signIn, test }) {
  const [desk, mediator] = [await person(url, 'duty'), await person(url, 'mediator')]
  const p = await signIn(await context({ viewport }), 'mediator', '/app/')
  const shows = (state) => p.locator('.head .tag', { hasText: state }).waitFor()
  /** Opens a case that the desk has converted from a call whose caller has a receipt. */
  async function converted(title, accepted) {
    const { body: call } = await desk('POST', '/records', { kind: 'event', step: 'register', fields: {
      title, type: '02', scale: '01', content: '两家为通道争吵。',
      reporter_name: '郑某某', reporter_phone: '13800000011', 'people/0/name': '王某某',
    } })
    await desk('POST', `/records/${call.id}/receipt`)
    await desk('POST', `/records/${call.id}/steps/to_mediation`, {})
    const { id } = (await mediator('GET', '/records?queue=mine&kind=mediation&limit=100')).body.items.find((row) => row.title === title)
    const assigned = [(await mediator('GET', '/session')).body.user.id]
    const fields = { type: '0201', violence_check: 'none', assigned, 'parties/0/consent': 'given', 'parties/1/consent': 'given' }
    if (accepted) await mediator('POST', `/mediations/${id}/acceptance`, { fields })
    await p.goto(`${url}/app/r/${id}`)
    return id
  }
  async function end(step, name, answer, fill) {
    await openMore(p, step)
    await fill?.()
    await p.fill('#step-note', '已电话向双方核实。')
    holds(await p.inputValue('#step-answer'), answer)
    await look(p, `settle-${name}`)
    await accessible(p, `the form ${name}`)
    await submit(p, step)
  }
  await test('one form ends a case whose party never came, after a meeting at its proposed time', async () => {
    await converted('对方不来（测试）', true)
    await next(p, '记录调解')
    await p.fill('#f-sessions-0-place', '镇调解室')
    await p.fill('#f-sessions-0-content', '被申请人未到。')
    await choose(p, 'f-sessions-0-result', '当事人未到')
    await submit(p, '记录调解')
    await end('终止调解', 'terminate', '调解已终止', () => choose(p, 'f-end_reason', '当事人经通知不到场'))
    await shows('已归档')
    await look(p, 'settle-terminated')
    holds(await print(p, '打印终止调解通知书', 'terminated'), '经通知不到场', '向人民法院起诉')
  })
  await test('one form ends a case that is refused, withdrawn, sent back or a mistake', async () => {
    await converted('已经起诉（测试）')
    await end('不予受理', 'reject', '原因是：已电话', () => choose(p, 'f-reason', '法院已受理或已裁判'))
    holds(await print(p, '打印不予受理通知书', 'rejected'), '法院已受理或已裁判', '已电话向双方核实')
    await converted('自行和好（测试）')
    await end('当事人撤回', 'withdraw', '已撤回', () => choose(p, 'f-reason', '已自行解决'))
    await shows('已归档')
    for (const [step, name, state] of [['退回', 'back', '已退回'], ['误登记，撤销', 'cancel', '撤销']]) {
      await converted(`路灯不亮（${name}）`)
      await end(step, name, state)
      await shows(state)
    }
    await look(p, 'settle-cancelled')
  })
  await test('one form ends a case with an agreement, and shows what the citizen will read', async () => {
    const draft = async (id) => {
      const fields = { 'documents/agreement/0/terms': '清出通道。', performance_kind: 'immediate' }
      await mediator('POST', `/mediations/${id}/session`, { inputs: { rights_told: true, identity_checked: true }, fields: {
        ...fields, 'sessions/0/held_at': Date.now(), 'sessions/0/place': '调解室',
        'sessions/0/content': '谈妥。', 'sessions/0/result': 'agreed',
      } })
      await p.reload()
    }
    await draft(await converted('书面谈妥（测试）', true))
    holds(await p.locator('.case-notice').innerText(), '双方已达成协议')
    await next(p, '确认已签字盖章')
    await shows('达成书面协议')
    await draft(await converted('口头谈妥（测试）', true))
    await button(p, '修改协议书').click()
    await tick(p, '只订口头协议')
    await p.fill('#step-answer', '双方已当场谈妥。')
    await submit(p, '登记口头协议')
    await p.locator('.answer', { hasText: '双方已当场谈妥。' }).waitFor()
  })
  await p.context().close()
}

export default async function (kit) {
  await shortWay(kit)
  await longWay(kit)
  await money(kit)
  await endings(kit)
}
