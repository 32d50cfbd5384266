// A phone shrinks a film by recording it in real time, so this walk runs alone.
import { launch } from './browsers.mjs'
import { assert, patience, person, until } from './kit.mjs'
import { everyEvent, pocket, signInAt } from './line.mjs'

export async function filmTests({ url, test }) {
  const member = await person(url, 'grid')
  const browser = await launch('chromium')
  const phone = await browser.newPage({ ...pocket, locale: 'zh-CN' })
  phone.setDefaultTimeout(patience)
  await phone.goto(`${url}/m`)
  await signInAt(phone, 'grid')
  await phone.locator('.phone:not(.closed) .camera').waitFor()

  /** filmed sends a film, and says whether it arrived small and plays. */
  async function filmed(words) {
    const film = await phone.evaluate(async () => {
      const canvas = Object.assign(document.createElement('canvas'), { width: 1280, height: 720 })
      const pen = canvas.getContext('2d')
      const drawing = setInterval(() => Object.assign(pen, { fillStyle: `hsl(${Date.now() % 360}, 60%, 50%)` })
        .fillRect(0, 0, 1280, 720), 50)
      const recorder = new MediaRecorder(canvas.captureStream())
      recorder.start()
      setTimeout(() => recorder.stop(), 2000)
      const { data } = await new Promise((done) => { recorder.ondataavailable = done })
      clearInterval(drawing)
      return [...new Uint8Array(await data.arrayBuffer())]
    })
    const filler = Buffer.concat([Buffer.from([0xec, 0x10, 0x4c, 0x4b, 0x40]), Buffer.alloc(5_000_000)]) // an element that players skip
    await phone.goto(`${url}/m`)
    await phone.getByRole('link', { name: '不拍照，直接上报' }).click()
    await phone.getByLabel('说一句').fill(words)
    const buffer = Buffer.concat([Buffer.from(film), filler])
    await phone.locator('input[multiple]').setInputFiles({ name: 'VID.webm', mimeType: 'video/webm', buffer })
    await phone.getByRole('button', { name: '发送', exact: true }).click()
    const made = await until('the film', async () => (await everyEvent(member, words)).get(words)?.find((r) => r.files.length))
    if (made.files[0].size > 1_000_000) return false
    await phone.goto(`${url}/m#r/${made.id}`)
    await phone.locator('.gallery button').click()
    await phone.waitForFunction(() => document.querySelector('.viewer video')?.videoWidth === 854)
    return true
  }

  // A browser that is starved records no pictures, and sends the film as it is.
  await test('a film is made small on the phone, and plays', async () => {
    assert((await filmed('河水上涨')) || (await filmed('河水又涨')) || (await filmed('河水还涨')), 'three films went as they were')
  })
  await browser.close()
}
