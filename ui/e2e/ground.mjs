// A base map below the wall's places, and water levels on it. The land is invented.
import { zxyToTileId } from 'pmtiles'
import { today } from './clock.mjs'
import { assert, person, until } from './kit.mjs'

const zoom = 12
/** pixelOf gives a position in px of the whole world at that zoom. */
const pixelOf = ({ lng, lat }) => [lng / 360e6 + 0.5, 0.5 - Math.asinh(Math.tan((lat * Math.PI) / 180e6)) / (2 * Math.PI)]
  .map((part) => part * 256 * 2 ** zoom)

/** paint gives a tile with hills, a river through the gauge, and a pond around it. */
function paint([x, y, pond]) {
  const canvas = Object.assign(document.createElement('canvas'), { width: 256, height: 256 })
  const pen = canvas.getContext('2d')
  pen.translate(-256 * x, -256 * y)
  for (let i = 0; i < 64 * 64; i++) {
    const [u, v] = [256 * x + (i % 64) * 4, 256 * y + (i >> 6) * 4]
    pen.fillStyle = `hsl(85, 25%, ${80 + 9 * Math.sin(u / 31 + 2 * Math.sin(v / 47)) * Math.cos(v / 37)}%)`
    pen.fillRect(u, v, 4, 4)
  }
  Object.assign(pen, { strokeStyle: '#5af', fillStyle: '#5af', lineWidth: 3 })
  for (let d = -900; d <= 900; d += 5) pen.lineTo(pond[0] + 40 * Math.sin(d / 60) + d / 3, pond[1] + d)
  pen.stroke()
  pen.fill(new Path2D(`M${pond}m-5,0a5,5 0 1 0 10,0a5,5 0 1 0 -10,0`))
  return canvas.toDataURL().split(',')[1]
}

const varint = (n) => (n < 128 ? [n] : [(n % 128) + 128, ...varint(Math.floor(n / 128))])

/** archive packs tiles as PMTiles 3 has them: header, one directory, metadata, images. */
function archive(tiles, attribution) {
  tiles.sort((a, b) => a.id - b.id)
  const directory = Buffer.from([tiles.length, ...tiles.map((t, i) => t.id - (tiles[i - 1]?.id ?? 0)), ...tiles.map(() => 1),
    ...tiles.map((t) => t.png.length), ...tiles.map((_, i) => (i ? 0 : 1))].flatMap(varint))
  const parts = [directory, Buffer.from(JSON.stringify({ attribution })), Buffer.alloc(0), Buffer.concat(tiles.map((t) => t.png))]
  const header = Buffer.alloc(127)
  header.write('PMTiles\x03')
  parts.reduce((at, part, i) => {
    header.writeUInt32LE(at, 8 + 16 * i)
    header.writeUInt32LE(part.length, 16 + 16 * i)
    return at + part.length
  }, header.length)
  header.set([1, 1, 1, 2, zoom, zoom], 96) // in order, nothing compressed, PNG
  for (const [i, degrees] of [120, 29, 121, 30].entries()) header.writeInt32LE(degrees * 1e7, 102 + 4 * i)
  return Buffer.concat([header, ...parts])
}

export async function groundAround(page, point) {
  const pond = pixelOf(point)
  const tiles = []
  for (let i = 0; i < 49; i++) {
    const [x, y] = [Math.floor(pond[0] / 256) + (i % 7) - 3, Math.floor(pond[1] / 256) + Math.floor(i / 7) - 3]
    tiles.push({ id: zxyToTileId(zoom, x, y), png: Buffer.from(await page.evaluate(paint, [x, y, pond]), 'base64') })
  }
  return archive(tiles, '虚构的地形 <img src=x>')
}

export async function groundTests({ url, context, test }) {
  await test('a base map lies true below the places, and a gauge stands on its water', async () => {
    const [duty, admin] = await Promise.all(['duty', 'sysadmin'].map((who) => person(url, who)))
    const village = (await duty('GET', '/organisations')).body.items.find((o) => o.name === '枫源村')
    const point = { lng: village.lng + 4000, lat: village.lat - 6000 }
    const wall = await (await context({ viewport: { width: 1920, height: 1080 } })).newPage()
    const look = (name) => process.env.PICTURES && wall.screenshot({ path: `${process.env.PICTURES}/ground-${name}.png` })
    await wall.goto(url + (await admin('POST', '/displays', { name: '防汛室' })).body.url)
    const fields = { title: '枫溪江水位站', device: 'SW-1', type: 'water', village: village.code, point, unit: '米', yellow: '12.5' }
    await duty('POST', '/records', { kind: 'sensor', fields })
    const { key } = (await admin('POST', '/systems', { name: '水位平台', may: ['alarms'], pace: 600, until: today(300) })).body
    const headers = { Authorization: `Bearer ${key}` }
    await fetch(`${url}/api/v1/door/alarms`, { method: 'POST', headers, body: JSON.stringify({ device: 'SW-1', value: 11.2 }) })
    await wall.locator('.gauge', { hasText: '11.2' }).waitFor()
    await look('without')

    const brought = await admin.fetch('/basemap', { method: 'PUT', body: await groundAround(wall, point) })
    assert(brought.ok, await brought.text())
    await wall.locator('.credit', { hasText: /^虚构的地形\s*$/ }).waitFor()
    await until('water below the gauge', () => wall.evaluate(() => {
      const [canvas, gauge] = ['.base canvas', '.map .site'].map((part) => document.querySelector(part))
      if (!canvas || !gauge) return false
      const [red, , blue] = canvas.getContext('2d').getImageData(gauge.getAttribute('cx'), gauge.getAttribute('cy'), 1, 1).data
      return blue > red + 100
    }))
    await look('with')
    await admin('DELETE', '/basemap')
    await wall.locator('[data-map=tiles]').waitFor()
    await wall.context().close()
  })
}
