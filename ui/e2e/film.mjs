// A phone shrinks a film by recording it in real time, so this walk runs alone.
import { assert, person, until } from './kit.mjs'
import { everyEvent, pocket, signInAt } from './line.mjs'
import { webm } from './webm.mjs'

export default async function ({ url, context, test }) {
  const member = await person(url, 'grid')
  const phone = await (await context({ ...pocket, browser: 'chromium' })).newPage()
  await phone.goto(`${url}/m`)
  await signInAt(phone, 'grid')
  await phone.locator('.phone:not(.closed) .camera').waitFor()

  await test('a film is made small on the phone, and plays', async () => {
    const words = '河水上涨'
    // A film that ends before the phone's encoder has started goes as it is. On a busy machine that start takes over a second.
    const film = await webm(phone, { width: 1280, height: 720, seconds: 10 })
    const filler = Buffer.concat([Buffer.from([0xec, 0x10, 0x4c, 0x4b, 0x40]), Buffer.alloc(5_000_000)]) // an element that players skip
    await phone.goto(`${url}/m`)
    await phone.getByRole('link', { name: '不拍照，直接上报' }).click()
    await phone.getByLabel('说一句').fill(words)
    const buffer = Buffer.concat([film, filler])
    await phone.locator('input[multiple]').setInputFiles({ name: 'VID.webm', mimeType: 'video/webm', buffer })
    await phone.getByRole('button', { name: '发送', exact: true }).click()
    const made = await until('the film', async () => (await everyEvent(member, words)).get(words)?.find((r) => r.files.length))
    assert(made.files[0].size <= 1_000_000, 'the film went as it was')
    await phone.goto(`${url}/m#r/${made.id}`)
    await phone.locator('.gallery button').click()
    await phone.waitForFunction(() => document.querySelector('.viewer video')?.videoWidth === 854)
  })
}
