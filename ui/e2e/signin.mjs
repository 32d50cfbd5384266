// Two-step verification from the security administrator's rule to a lost phone, at the desk and on the phone.
import { createHmac } from 'node:crypto'
import { assert, person } from './kit.mjs'
import { look } from './picture.mjs'

/** Computes what an authenticator app shows (RFC 6238), so many seconds from now. */
export function appCode(secret, seconds = 0) {
  const bits = [...secret].map((c) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(c).toString(2).padStart(5, '0')).join('')
  const key = Buffer.from(bits.match(/.{8}/g).map((byte) => parseInt(byte, 2)))
  const period = Buffer.alloc(8)
  period.writeBigUInt64BE(BigInt(Math.floor((Date.now() / 1000 + seconds) / 30)))
  const mac = createHmac('sha1', key).update(period).digest()
  return String((mac.readUInt32BE(mac[19] & 15) & 0x7fffffff) % 1e6).padStart(6, '0')
}

/** Reads the recovery codes from the page, and says that they are saved. */
export async function saveCodes(p, picture) {
  await p.getByLabel('我已保存好备用码').check()
  const codes = await p.locator('.codes li').allInnerTexts()
  await look(p, picture)
  await p.getByRole('button', { name: '完成', exact: true }).click()
  await p.locator('.codes').waitFor({ state: 'detached' })
  return codes
}

/** Sets up the second factor on a page that offers it. */
export async function enrol(p, picture) {
  const secret = await p.locator('.secret').innerText()
  await look(p, `${picture}-scan`)
  await p.getByLabel('6 位动态码').fill(appCode(secret))
  await p.getByRole('button', { name: '启用', exact: true }).click()
  return { secret, codes: await saveCodes(p, `${picture}-codes`) }
}

export async function giveCode(p, code) {
  await p.getByLabel('动态码或备用码').fill(code)
  await p.keyboard.press('Enter')
}

export default async function signInTests({ url, password, context, signIn, test }) {
  const onPhone = () => context({ viewport: { width: 390, height: 780 }, isMobile: true, hasTouch: true })
  const admin = await signIn(await context(), 'secadmin', '/app/admin/sign-in')
  let duty

  await test('the security administrator requires a second factor by role', async () => {
    await admin.getByLabel('值班员', { exact: true }).check()
    await admin.getByLabel('网格员', { exact: true }).check()
    await admin.getByLabel('密码有效期').fill('7')
    await admin.getByRole('button', { name: '保存登录规则' }).click()
    await admin.getByRole('alert').getByText('30 到 730 天').waitFor()
    await admin.getByLabel('密码有效期').fill('730')
    await admin.getByRole('button', { name: '保存登录规则' }).click()
    await admin.getByText('从每个人下次登录起生效').waitFor()
    await look(admin, 'rules')
    assert((await (await person(url, 'leader'))('GET', '/records')).status === 200, 'another role is asked too')
  })

  await test('a duty officer sets it up, and signs in with the app', async () => {
    const first = await signIn(await context(), 'duty', '/app')
    duty = await enrol(first, 'desk')
    await first.locator('.top').waitFor()
    await first.context().close()

    const p = await signIn(await context(), 'duty', '/app/account')
    await giveCode(p, appCode(duty.secret, 3600))
    await p.getByText(/比手机.约/).waitFor()
    await look(p, 'wrong-clock')
    await giveCode(p, appCode(duty.secret, 30)) // The code of the set-up is spent.
    await p.getByText('还有 8 个备用码').waitFor()
    await p.getByLabel('现在的密码').fill(password)
    for (const field of ['#fresh', '#again']) await p.fill(field, 'password1')
    await p.getByRole('button', { name: '修改密码' }).click()
    await p.getByRole('alert').getByText('不能是常见密码').waitFor()
    await look(p, 'account')
    await p.getByRole('button', { name: '更换备用码' }).click()
    duty.codes = await saveCodes(p, 'account-codes')
    await p.context().close()
  })

  await test('without the phone a recovery code works, and without both a reset', async () => {
    const p = await signIn(await context(), 'duty', '/app/account')
    await giveCode(p, duty.codes[0])
    await p.getByText('还有 7 个备用码').waitFor()
    await p.context().close()

    await admin.goto(`${url}/app/admin/accounts`)
    await admin.getByRole('row').filter({ has: admin.getByText('duty', { exact: true }) })
      .getByRole('button', { name: '登录管理' }).click()
    await look(admin, 'reset')
    await admin.getByRole('button', { name: '重置两步验证' }).click()
    await admin.getByText('已重置两步验证').waitFor()
    const again = await signIn(await context(), 'duty', '/app')
    assert((await again.locator('.secret').innerText()) !== duty.secret, 'the lost phone\'s secret is offered again')
    await again.context().close()
  })

  await test('a grid member sets it up on the phone, which reloads on the way back from the app', async () => {
    const first = await signIn(await onPhone(), 'grid', '/m')
    const shown = await first.locator('.secret').innerText()
    await first.reload()
    const { secret, codes } = await enrol(first, 'phone')
    assert(secret === shown, 'the secret changed after the app took it')
    await first.locator('nav').waitFor()
    await first.context().close()

    const p = await signIn(await onPhone(), 'grid', '/m')
    await p.getByLabel('动态码或备用码').waitFor()
    await look(p, 'phone-code')
    await giveCode(p, codes[0])
    await p.getByRole('link', { name: '我的账号' }).click()
    await p.getByText('还有 7 个备用码').scrollIntoViewIfNeeded()
    await look(p, 'phone-account')
    await p.context().close()
  })
}
