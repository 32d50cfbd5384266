// A sensor platform is mapped by example, and the flood that it reports brings the cameras nearby onto the wall.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { acknowledgeAll, act, assert, person, tick, until, write } from './kit.mjs'

const look = (page, name) =>
  process.env.PICTURES && page.screenshot({ path: `${process.env.PICTURES}/signals-${name}.png`, fullPage: true })

export async function signalTests({ url, context, test, admin, duty, desk, connect }) {
  const village = (await desk('GET', '/organisations')).body.items.find((o) => o.name === '天竺社区').code
  const enter = async (kind, fields) => (await desk('POST', '/records', { kind, fields: { village, ...fields } })).body.id
  let post

  await test('a ChirpStack uplink is mapped by example, and its flood shows the cameras on the wall', async () => {
    const sensor = await enter('sensor', { title: '天竺桥水位站', device: '24E124000000AA01', type: 'water', unit: '米', red: '13' })
    post = await connect('ChirpStack（LoRa 设备）')
    const uplink = async (object) => (await post('alarms?event=up', {
      time: new Date().toISOString(), deviceInfo: { deviceName: '天竺桥', devEui: '24e124000000aa01' }, fPort: 85, object,
      rxInfo: [{ rssi: -71 }],
    })).json()
    await uplink({ water_level: 9.5, battery: 90 })
    const card = admin.getByRole('region', { name: 'ChirpStack' })
    await card.getByRole('button', { name: '对应消息内容' }).click()
    await card.getByText('没有读数，也没有报警').waitFor()
    await uplink({ battery: 89 }) // A later message does not replace the one that is shown.
    await card.getByRole('button', { name: '采用全部建议' }).click()
    await card.getByText('设备 24e124000000aa01 · 读数 9.5').waitFor()
    await look(admin, 'mapping')
    await card.getByRole('button', { name: '保存对应关系' }).click()
    await card.getByRole('form').waitFor({ state: 'detached' })
    assert((await uplink({ water_level: 65535 })).outcome === 'implausible', 'the mapping does not find the level')
    await duty.goto(`${url}/app/r/${sensor}`)
    await duty.getByText('最近的读数 65535 米 不合理').waitFor()
    await look(duty, 'fault')

    const wall = await (await context({ viewport: { width: 1920, height: 1080 } })).newPage()
    const frame = await duty.screenshot({ type: 'jpeg', quality: 40 })
    let broken = false
    const cameras = createServer((request, answer) => answer.writeHead(broken && request.url === '/2' ? 500 : 200).end(frame))
    await once(cameras.listen(0, '127.0.0.1'), 'listening')
    try {
      const camera = (title, n) => enter('camera', {
        title, type: 'water', unit: '水利站', phone: '13800001234', snapshot: `http://127.0.0.1:${cameras.address().port}/${n}`,
      })
      await camera('天竺桥下游', 2)
      await duty.goto(`${url}/app/r/${await camera('天竺桥头', 1)}`)
      await duty.getByRole('button', { name: '试看抓图' }).click()
      await duty.getByRole('img', { name: '摄像头此刻的画面' }).waitFor()
      await look(duty, 'trial')

      await acknowledgeAll(desk) // A ticket of unknown urgency still rings.
      assert((await uplink({ water_level: 13.5 })).outcome === 'new', 'the saved mapping makes no event')
      const display = await (await person(url, 'sysadmin'))('POST', '/displays', { name: '值班室', room: true })
      await wall.goto(new URL(display.body.url, url).href)
      const still = wall.getByRole('img', { name: '天竺桥头的画面' })
      const first = await still.getAttribute('src')
      await until('the picture is renewed', () => still.evaluate((img, was) => img.src !== was && img.naturalWidth > 0, first))
      const reading = wall.locator('.near p', { hasText: '13.5 米' }).first()
      assert(await reading.evaluate((line) => line.scrollWidth <= line.clientWidth), 'the reading is cut off')
      await look(wall, 'wall')
      broken = true
      await wall.getByText('摄像头没有给出图片').waitFor()
      assert(await wall.getByRole('img', { name: '天竺桥下游的画面' }).count() === 0, 'an old picture stays on the wall')
      await look(wall, 'wall-broken')
    } finally {
      await wall.context().close()
      cameras.close()
    }
  })

  await test('a detector whose alarm is not mapped is shown as untested', async () => {
    const detector = await enter('sensor', { title: '天竺礼堂烟感', device: '24E124000000AA03', type: 'smoke' })
    await post('alarms?event=up', { deviceInfo: { devEui: '24e124000000aa03' }, object: { smoke_alarm: false } })
    await duty.goto(`${url}/app/r/${detector}`)
    await duty.getByText('还没有收到过它的报警状态').waitFor()
    await look(duty, 'untested')
  })

  await test('the desk makes a water tower warn when it runs dry', async () => {
    const tower = await enter('sensor', { title: '天竺水塔', device: '24E124000000AA02', type: 'water', yellow: '5', red: '6' })
    await duty.goto(`${url}/app/r/${tower}`)
    await act(duty, '修改', async () => {
      // The thresholds and their direction are only valid together, so one form takes all three.
      await write(duty, 'f-yellow', '1')
      await write(duty, 'f-red', '0.3')
      await tick(duty, '读数降到预警值时预警')
      await look(duty, 'form')
    })
    const uplink = (level) => post('alarms?event=up', { deviceInfo: { devEui: '24e124000000aa02' }, object: { water_level: level } })
    const outcome = async (level) => (await (await uplink(level)).json()).outcome
    assert(await outcome(4) === 'heard', 'a full tower makes an event')
    assert(await outcome(0.8) === 'new', 'a tower that runs dry makes no event')
  })
}
