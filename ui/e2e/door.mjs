// Other systems: the administrator connects them, a leader agrees, the desk works on what they bring.
import { assert, person, until } from './kit.mjs'

export async function doorTests({ url, context, signIn, test }) {
  const admin = await signIn(await context(), 'sysadmin', '/app/admin/systems')
  const duty = await signIn(await context(), 'duty', '/app')
  const look = (page, name) => process.env.PICTURES && page.screenshot({ path: `${process.env.PICTURES}/door-${name}.png`, fullPage: true })
  /** connect gives what posts with the new key. */
  async function connect(preset) {
    await admin.getByRole('button', { name: `＋ ${preset}` }).click()
    await look(admin, `form-${preset}`)
    await admin.getByRole('button', { name: '保存' }).click()
    const headers = { Authorization: `Bearer ${await admin.locator('#system-key').innerText()}` }
    await look(admin, 'key')
    await admin.getByRole('button', { name: '已经记下' }).click()
    return (path, body) => fetch(`${url}/api/v1/door/${path}`, { method: 'POST', headers, body: JSON.stringify(body) })
  }
  const saved = async (press) => (await Promise.all([duty.waitForEvent('download'), press()]))[0].suggestedFilename()
  const desk = await person(url, 'duty')

  await test('a hotline’s file becomes matters, and their answers go back once a leader agreed', async () => {
    const post = await connect('12345 热线')
    await duty.goto(`${url}/app/systems`)
    const card = duty.getByRole('region', { name: '12345 热线' })
    const table = '工单编号,诉求内容,所属村社,联系电话\nSX-1,村口路灯不亮（虚构）,枫源村,13905850777\n,没有编号,,\n'
    await card.locator('input[type=file]').setInputFiles({ name: '今日工单.csv', mimeType: 'text/csv', buffer: Buffer.from(table) })
    await card.getByText('新工单 1，补充 0，已有 0，失败 1').waitFor()
    const { rows } = await (await post('tickets', { tickets: [{ number: 'SX-1', content: '村口路灯不亮（虚构）' }] })).json()
    assert(rows[0].outcome === 'same', `the same number by request is ${rows[0].outcome}`)
    await desk('POST', `/records/${rows[0].id}/steps/accept`, {})
    await desk('POST', `/records/${rows[0].id}/steps/resolve`, { fields: { result: '已换灯' } })
    const leader = await signIn(await context(), 'leader', '/app/systems')
    await leader.getByText('领导同意后送出：工单编号').waitFor()
    await look(leader, 'leader')
    await leader.getByRole('button', { name: '同意送出' }).click()
    await leader.getByRole('button', { name: '停止送出' }).waitFor()
    await leader.context().close()
    await duty.reload()
    assert(/^12345 热线-.*xlsx$/.test(await saved(() => card.getByRole('button', { name: '下载表格' }).click())), 'no workbook')
    await card.getByRole('button', { name: '使用记录' }).click()
    await look(duty, 'desk')
    await card.getByRole('button', { name: '表里的 1 件已交给对方' }).click()
    await card.getByText('都已送出').waitFor()
  })

  await test('the telephone opens the form with the caller’s earlier matters, and takes nothing from a hand that types', async () => {
    const post = await connect('值班电话')
    await duty.goto(`${url}/app`)
    await duty.locator('.queue [data-stop]').first().waitFor()
    const fields = { title: '上回的来电（虚构）', type: '01', urgency: 'urgent', reporter_phone: '13905850888' }
    await desk('POST', '/records', { kind: 'event', fields })
    const loads = () => performance.getEntriesByType('resource').filter((e) => e.name.includes('/api/v1/workbench')).length
    await until('the stream is open, and has the workbench read again', async () => await duty.evaluate(loads) > 1)
    const rang = Date.now()
    await post('calls', { from: '+8613905850888' })
    await duty.locator('.hints').getByText('上回的来电（虚构）').first().waitFor()
    console.log(`     ring → form with earlier matters: ${Date.now() - rang} ms`)
    await duty.locator('#f-title').fill('正在记')
    await post('calls', { from: '13905850999' })
    await duty.locator('.calls').getByText('13905850999').waitFor()
    await look(duty, 'call')
    assert(await duty.locator('#f-reporter_phone').inputValue() === '13905850888', 'the second call took the form')
    await duty.getByRole('button', { name: '登记来电' }).click()
    await until('the second number', async () => await duty.locator('#f-reporter_phone').inputValue().catch(() => '') === '13905850999')
  })

  await test('high water proposes its plan and a warning; the file goes to another authority and its receipt comes back', async () => {
    const post = await connect('感知设备平台')
    const village = (await desk('GET', '/organisations')).body.items.find((o) => o.name === '枫源村').code
    const fields = { title: '枫溪江水位站', device: 'SW-9', type: 'water', village, unit: '米', yellow: '12.5', proposes: 'flood' }
    await desk('POST', '/records', { kind: 'sensor', fields })
    const { id } = await (await post('alarms', { device: 'SW-9', value: 12.8 })).json()
    await duty.goto(`${url}/app/r/${id}`)
    await duty.locator('.handoff summary').click()
    await duty.getByRole('button', { name: '移送材料' }).click()
    await duty.getByLabel('接收单位').fill('枫桥派出所')
    await duty.getByLabel('移送事由').fill('有人破坏堤坝')
    assert(/移送材料\.zip$/.test(await saved(() => duty.getByRole('button', { name: '生成材料包' }).click())), 'no package')
    await duty.getByRole('button', { name: '登记回执' }).click()
    await look(duty, 'event')
    await duty.getByRole('button', { name: '对方已收' }).click()
    await duty.locator('.handoff .tag', { hasText: '对方已收' }).waitFor()
    await duty.getByRole('link', { name: '建议启动防汛防台预案' }).click()
    await duty.locator('[id^=f-tasks]').first().waitFor()
    await look(duty, 'plan')
    await duty.goBack()
    await duty.getByRole('button', { name: '起草给群众的预警' }).click()
    await duty.getByRole('heading', { name: /枫源村水位黄色预警/ }).waitFor()
  })
  await admin.context().close()
  await duty.context().close()
}
