// What a township knows is entered once, and chosen in matters.
import { assert, choose, pick, until, write } from './kit.mjs'

export default async function ({ context, signIn, test }) {
  await test('an enterprise is entered once, and a hazard takes it by its initials with all that is known', async () => {
    const duty = await signIn(await context(), 'duty', '/app/registers?register=site')
    await duty.getByRole('button', { name: '新增' }).click()
    await write(duty, 'f-title', '泰顺针织厂')
    await choose(duty, 'f-type', '工矿企业')
    await write(duty, 'f-contact', '周厂长')
    await write(duty, 'f-phone', '13905850123')
    await choose(duty, 'f-village', '枫源村')
    await duty.keyboard.press('Control+Enter')
    await duty.locator('table').getByText('泰顺针织厂').waitFor()

    await duty.keyboard.press('Alt+n')
    await duty.locator('#intake .tabbar button', { hasText: '隐患' }).click()
    await write(duty, 'f-title', '通道堆放纱锭')
    await duty.locator('#f-unit').click()
    await duty.keyboard.type('tszzc')
    await duty.getByRole('option', { name: '泰顺针织厂' }).waitFor()
    await duty.keyboard.press('Enter')
    await until('what the register knows is filled in', async () => (await duty.locator('#f-contact').inputValue()) === '周厂长')
    await choose(duty, 'f-type', '消防')
    await duty.keyboard.press('Control+Enter')
    await duty.waitForURL(/\/app\/r\//)
    await duty.getByRole('link', { name: '泰顺针织厂' }).click()
    await duty.getByRole('heading', { name: '泰顺针织厂' }).waitFor()
    assert((await duty.locator('.page').innerText()).includes('13905850123'), 'who is to be called stands there')
    await duty.getByRole('link', { name: '通道堆放纱锭', exact: true }).waitFor()
  })

  await test('an entry whose time is over is a task of the desk, and one press moves the date on', async () => {
    const duty = await signIn(await context(), 'duty', '/app/')
    const due = duty.locator('.queue tbody tr', { hasText: '防汛物资仓库' })
    await due.getByRole('button', { name: /核对无误/ }).click()
    await duty.locator('.step .send').click()
    await duty.mouse.move(600, 5)
    await due.waitFor({ state: 'detached' })
    await duty.goto(duty.url().replace(/\/app.*/, '/app/registers?register=force'))
    await duty.getByText('待核对 0').waitFor()
  })

  await test('a township makes a register of its own from a form, fills it, and a matter chooses from it', async () => {
    const admin = await signIn(await context(), 'sysadmin', '/app/admin/registers')
    await admin.getByRole('button', { name: '复制新建：企业和重点场所' }).click()
    await admin.locator('#r-title').fill('爱心商户')
    await admin.getByRole('button', { name: '删除 统一社会信用代码' }).click()
    await admin.locator('#r-more').click()
    const last = (await admin.locator('[id^=r-f]').count()) - 1
    await admin.locator(`#r-f${last}`).fill('愿意提供')
    await choose(admin, `r-k${last}`, '选几项')
    await admin.locator(`#r-o${last}-0`).fill('热饭')
    await choose(admin, 'r-menu', '紧跟')
    await admin.getByRole('button', { name: '启用' }).click()
    await admin.getByText('“爱心商户”已启用').waitFor()

    const duty = await signIn(await context(), 'duty', '/app/registers')
    await duty.locator('.place-tabs').getByRole('link', { name: '爱心商户' }).click()
    await duty.locator('.place-tabs [aria-current]', { hasText: '爱心商户' }).waitFor()
    await duty.getByRole('button', { name: /爱心商户/, pressed: true }).waitFor()
    await duty.getByRole('button', { name: '新增' }).click()
    await write(duty, 'f-title', '老街面馆')
    await choose(duty, 'f-type', '公共')
    await write(duty, 'f-phone', '13905850124')
    await choose(duty, 'f-village', '枫源村')
    await choose(duty, 'f-yuanyitigong', '热饭')
    await duty.keyboard.press('Control+Enter')
    await duty.locator('table').getByText('老街面馆').waitFor()

    await duty.getByRole('link', { name: '从表格导入' }).click()
    const table = '名称,场所类别,联系电话,所在村（社区）,愿意提供\n桥头药店,公共场所,13905850125,枫源村,热饭\n'
    const file = { name: '爱心商户.csv', mimeType: 'text/csv', buffer: Buffer.from(table) }
    await pick(duty.locator('input[type=file]').first(), file)
    await duty.getByRole('button', { name: /导入 1/ }).click()
    await duty.getByText('已导入').first().waitFor()

    await duty.keyboard.press('Alt+n')
    await duty.locator('#intake .tabbar button', { hasText: '隐患' }).click()
    await duty.locator('#f-unit').click()
    await duty.keyboard.type('qtyd')
    await duty.getByRole('option', { name: '桥头药店' }).waitFor()
  })

  await test('an event is proposed to the unit that answers for it, and a petition finds its proxy', async () => {
    const duty = await signIn(await context(), 'duty', '/app/')
    await duty.getByText('路面塌陷').first().click()
    await duty.locator('.queue').waitFor({ state: 'detached' }) // Its rows have buttons of the same name.
    await duty.locator('.actions').getByRole('button', { name: '交办', exact: true }).click()
    await duty.locator('.step').getByText('提到“路面”').waitFor()
    await duty.locator('.step').getByRole('button', { name: /^交村镇建设办/ }).click()
    await duty.locator('.step').waitFor({ state: 'detached' })
    await duty.locator('.timeline li', { hasText: '村镇建设办' }).first().waitFor()

    await duty.keyboard.press('Alt+n')
    await duty.locator('#intake .tabbar button', { hasText: '信访' }).click()
    await duty.locator('#f-proxy_point').fill('tzsq')
    await duty.getByRole('option', { name: /天竺社区便民代办点/ }).click()
  })

  await test('on a phone the entries that fit stand in sight, above the edge of the screen', async () => {
    const size = { width: 390, height: 844 }
    const phone = await signIn(await context({ viewport: size, hasTouch: true, isMobile: true }), 'village', '/m#new')
    await phone.locator('select').first().selectOption({ label: '安全隐患' })
    await phone.locator('[id$=-unit]').tap()
    const list = phone.locator('[role=listbox]')
    await list.waitFor()
    await until('the list is in sight', async () => {
      const box = await list.boundingBox()
      return box && box.y + box.height <= size.height + 1
    })
    await list.getByText('农贸市场').tap()
    await until('it is chosen', async () => (await phone.locator('[id$=-unit]').inputValue()).startsWith('农贸市场'))
  })

  await test('registers are layers of the map, and a press says whom to call', async () => {
    const duty = await signIn(await context(), 'duty', '/app/map')
    await duty.getByRole('checkbox', { name: '避灾安置场所' }).check()
    await duty.getByRole('button', { name: /文化礼堂/ }).first().click()
    await duty.getByRole('status').getByText(/138/).waitFor()
  })

  await test('a village takes papers in, carries them to the window and hands them back', async () => {
    const phone = await signIn(await context({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }), 'village', '/m')
    await phone.getByText('养老认证').first().tap()
    const take = async (step, fill) => {
      await phone.getByRole('button', { name: step, exact: true }).first().tap()
      const sheet = phone.getByRole('dialog')
      await fill(sheet)
      await sheet.getByRole('button', { name: step, exact: true }).tap()
      await sheet.waitFor({ state: 'detached' })
      await phone.getByRole('button', { name: step, exact: true }).waitFor({ state: 'detached' }) // The page has the new state.
    }
    await take('送到窗口', (sheet) => sheet.locator('[id$=-window]').fill('社保窗口'))
    await take('已办成', (sheet) => sheet.locator('[id$=-result]').fill('认证通过'))
    await take('交还群众', (sheet) => sheet.getByText('已交还').first().tap())
    await phone.getByText('已交还').first().waitFor()
  })

  await test('a mediator invites a notable whom the register knows', async () => {
    const mediator = await signIn(await context(), 'mediator', '/app/')
    await mediator.locator('.queue tbody tr', { hasText: '记录调解' }).first().locator('a.name').click()
    await mediator.locator('.queue').waitFor({ state: 'detached' })
    await mediator.locator('.actions').getByRole('button', { name: '记录调解', exact: true }).click()
    const invited = mediator.locator('.step [id$=-invited]').first()
    await invited.fill('txjs')
    await mediator.getByRole('option', { name: /退休教师/ }).click()
    await until('who comes stands there', async () => (await invited.inputValue()).includes('退休教师'))
  })
}
