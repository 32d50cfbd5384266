// What an officer notices of the portal: how long a create takes while reports
// with photos come in at 10,000 an hour.
import { person } from './kit.mjs'

const [rounds, seconds, perSecond] = [4, 15, 10_000 / 3600]
const pause = (ms) => new Promise((r) => setTimeout(r, ms))
const p99 = (times) => times.sort((a, b) => a - b)[Math.floor(times.length * 0.99)]

/** photo is noise, some 300 kB as a phone sends it. */
async function photo(launch) {
  const browser = await launch()
  const data = await (await browser.newPage()).evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 800, height: 600 })
    const noise = Uint8ClampedArray.from({ length: 800 * 600 * 4 }, (_, i) => (i % 4 === 3 ? 255 : Math.random() * 256))
    canvas.getContext('2d').putImageData(new ImageData(noise, 800), 0, 0)
    return canvas.toDataURL('image/jpeg', 0.8).split(',')[1]
  })
  await browser.close()
  return new Blob([Buffer.from(data, 'base64')])
}

async function citizen(window, picture, n) {
  const at = new URL('/330681109/send', window)
  const body = new FormData()
  body.set('form', /name="form" value="([^"]+)"/.exec(await (await fetch(at)).text())[1])
  body.set('wish', 'request')
  body.set('text', `第${n}件`)
  body.set('pictures', picture, 'IMG.jpg')
  await pause(2500) // a form that is sent sooner is no person's
  const answer = await fetch(at, { method: 'POST', body })
  if (!answer.ok) throw new Error(`the portal answers ${answer.status}`)
}

async function creates(duty, times) {
  for (const end = Date.now() + seconds * 1000; Date.now() < end; await pause(50)) {
    const began = performance.now()
    const { status } = await duty('POST', '/records', { kind: 'event', fields: { title: '巡查', type: '01' } })
    if (status !== 201) throw new Error(`a create answers ${status}`)
    times.push(performance.now() - began)
  }
}

export async function flood({ launch, url, window, report }) {
  const [picture, duty] = [await photo(launch), await person(url, 'duty')]
  const [quiet, busy, sent] = [[], [], []]
  for (let i = 0; i < rounds; i++) {
    await creates(duty, quiet)
    const people = setInterval(() => sent.push(citizen(window, picture, sent.length)), 1000 / perSecond)
    await pause(3000)
    await creates(duty, busy)
    clearInterval(people)
    await Promise.all(sent)
    await pause(1000)
  }
  const measured = `${p99(busy).toFixed(1)} ms; without them ${p99(quiet).toFixed(1)} ms`
  report('a create beside 10,000 reports an hour, p99', '< 2×', measured, p99(busy) < 2 * p99(quiet))
}
