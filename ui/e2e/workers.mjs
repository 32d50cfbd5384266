// Twenty workers claim their wages from a firm: from the desk's note to the agreement that their representatives sign.
import { accessible } from './accessible.mjs'
import { assert, choose, openMore, person, tick, until } from './kit.mjs'
import { look, lookAtPrint } from './picture.mjs'

function card(n) {
  const digits = `99010119800101${100 + n}`
  return digits + '10X98765432'[[...digits].reduce((sum, d, i) => sum + d * 2 ** (17 - i), 0) % 11]
}
const sheet = ['序号\t姓名\t性别\t身份证号码\t联系电话\t家庭住址\t"欠薪金额\n（元）"\t银行\t是否代表',
  ...[...'赵钱孙李周吴郑王冯陈褚卫蒋沈韩杨朱秦尤许'].map((surname, n) => [n + 1, `${surname}试工`, '男', card(n), 13800000100 + n,
    `示例省示例市示例县示例镇示例村第三组${n + 1}号`, `8,${100 + n}.00 `, '农商行', n < 3 ? '是' : ''].join('\t')), ''].join('\r\n')

export default async function ({ url, context, signIn, test }) {
  await test('twenty workers are pasted from a table, and sign at most eight sheets through their representatives', async () => {
    const [desk, mediator] = [await person(url, 'duty'), await person(url, 'mediator')]
    const { grants } = (await mediator('GET', '/session')).body
    const { body: call } = await desk('POST', '/records', { kind: 'event', step: 'register', fields: { title: '纺织厂欠薪（测试）',
      type: '02', scale: '01', content: '来电人称厂里三个月没发工资，来电人情绪激动。', reporter_name: '赵试工' } })
    await desk('POST', `/records/${call.id}/steps/to_mediation`, { inputs: { to: grants[0].organisation } })
    const cases = (await mediator('GET', '/records?queue=all&kind=mediation&limit=20')).body.items
    const { id } = cases.find((row) => row.title?.startsWith('纺织厂欠薪'))
    const p = await signIn(await context({ viewport: { width: 1366, height: 768 } }), 'mediator', `/app/r/${id}`)
    const press = (name) => p.getByRole('button', { name, exact: true }).first().click()
    async function submit(name) {
      await look(p, `workers-${name}`)
      await accessible(p, `the form "${name}" of a group`)
      await p.locator('.step .send').click()
      await p.waitForSelector('.step', { state: 'detached' }).catch(async () => {
        throw new Error(`${name}: ${await p.locator('.step .error, .step .field-error').allInnerTexts()}`)
      })
    }

    await press('受理')
    await p.locator('.step .note', { hasText: '情绪激动' }).waitFor()
    assert(!(await p.inputValue('#f-facts')), 'the note of the desk is proposed as the facts')
    assert(!(await p.locator('.form-field:has(#f-type)').innerText()).includes('其他'), 'the type "other" is preselected')
    await p.fill('#f-parties-1-name', '示例纺织有限公司')
    await choose(p, 'f-parties-1-kind', '法人或其他组织')
    await choose(p, 'f-parties-1-consent', '同意调解')
    const firm = { idcard: '91350100M000100Y43', legal_rep: '何试法', agent: '吕试代' }
    for (const [key, text] of Object.entries(firm)) await p.fill(`#f-parties-1-${key}`, text)
    await look(p, 'workers-firm')
    await press('从表格粘贴名单')
    await p.fill('#roster', sheet)
    await p.getByText('“银行”这一列不加入').waitFor()
    await press('把这 20 人加为申请人')
    await press('待答复的都已同意调解')
    await look(p, 'workers-table')
    await p.fill('#f-facts', '申请人在被申请人的织造车间工作。被申请人因货款未收回，拖欠九月至十一月的工资。' +
      '双方对欠薪数额没有异议，对支付时间有争议。')
    await p.fill('#f-claims', '付清拖欠的工资。')
    await choose(p, 'f-type', '劳动合同')
    await choose(p, 'f-violence_check', '未发现')
    await submit('accept')

    await press('记录调解')
    await p.fill('#f-sessions-0-place', '镇调解室')
    await p.fill('#f-sessions-0-content', '三位代表和公司的代理人逐人核对了工资表，达成一致。')
    for (const duty of ['已向各方告知权利义务', '已核对各方身份证件']) await tick(p, duty)
    await choose(p, 'f-sessions-0-result', '达成协议')
    await choose(p, 'f-performance_kind', '限期履行')
    await p.fill('#f-perform_by', '2099-12-31')
    await p.click('#f-agreed_amount')
    for (const clause of ['支付款项', '付给本人', '社保和工伤另计', '就此了结', '司法确认']) await press(clause)
    await submit('agree')

    const paper = await p.context().newPage()
    await paper.goto(`${url}/api/v1/records/${id}/papers/all`)
    await lookAtPrint(paper, 'workers')
    const text = await paper.locator('body').innerText()
    assert(/被申请人示例纺织有限公司于2099年12月31日前向申请人赵试工等20人支付.*162,190\.00/.test(text) && !text.includes('来电人'), text)
    const sheets = (await paper.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type\s*\/Page\b/g).length
    assert(sheets <= 8, `${sheets} sheets`)
    await paper.close()

    await press('确认已签字盖章')
    for (const who of ['推选书已由', '赵试工', '钱试工', '孙试工', '示例纺织', '调解员已签名', '已加盖']) await tick(p, who)
    await submit('sign')
    await until('the agreement stands', async () => (await p.locator('.head .tag').allInnerTexts()).join().includes('达成书面协议'))

    // The firm pays one worker in part and stops. The second agreement is accepted with the sums that its form proposes.
    const seen = (await mediator('GET', `/records/${id}`)).body.version
    const fields = { 'documents/performance_proof/0/amount': 500000 }
    await mediator('POST', `/mediations/${id}/payment`, { seen, fields, inputs: { payee: '0' } })
    for (const step of ['breach', 'mediate_again']) await mediator('POST', `/records/${id}/steps/${step}`, { note: '只付了一笔' })
    await p.reload()
    await press('记录调解')
    await p.fill('#f-sessions-1-content', '公司同意当场付清余款。')
    await choose(p, 'f-sessions-1-result', '达成协议')
    await choose(p, 'f-performance_kind', '即时履行')
    await press('支付款项')
    await submit('again')
    const again = (await mediator('GET', `/records/${id}`)).body.fields
    assert(again.agreed_amount.v === 15719000 && again['parties/0/amount'].v === 310000, 'the payment is not subtracted')
    assert(again['documents/agreement/0/facts'].v.includes('已支付5,000元'), 'the second agreement omits what was paid')
    await p.context().close()
  })

  await test('a part payment does not end a case unasked, and a new deadline replaces the instalments', async () => {
    const mediator = await person(url, 'mediator')
    const { id } = (await mediator('GET', '/records?queue=all&kind=mediation&state=performing')).body.items[0]
    const p = await signIn(await context({ viewport: { width: 1366, height: 768 } }), 'mediator', `/app/r/${id}`)
    await openMore(p, '回访')
    await choose(p, 'f-documents-follow_up-0-result', '已履行')
    await p.getByText('按付款记录还欠 3,000 元').waitFor()
    assert(!(await p.locator('#f-performed_on').count()), 'the agreement counts as performed')
    await choose(p, 'f-rest', '已经付清')
    await p.locator('#f-performed_on').waitFor()

    for (const step of ['breach', 'mediate_again']) await mediator('POST', `/records/${id}/steps/${step}`, { note: '只付了一期' })
    await p.reload()
    await openMore(p, '记录调解')
    await p.fill('#f-sessions-1-content', '同意宽限。')
    await choose(p, 'f-sessions-1-result', '达成协议')
    await choose(p, 'f-performance_kind', '限期履行')
    await p.fill('#f-perform_by', '2099-12-31')
    await p.click('#f-agreed_amount')
    await p.getByRole('button', { name: '支付款项', exact: true }).click()
    await p.locator('.step .send').click()
    await p.waitForSelector('.step', { state: 'detached' })
    const { fields } = (await mediator('GET', `/records/${id}`)).body
    assert(fields.perform_by.v === '2099-12-31' && !fields['instalments/1/due_on'], `it is due on ${fields.perform_by.v}`)
    await p.context().close()
  })
}
