// Signals reach the box through mosquitto: with a password, over TLS and WebSocket, after a cut line and after the broker's restart.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { startDemo } from '../../ui/e2e/box.mjs'
import { assert, person, until } from '../../ui/e2e/kit.mjs'

const root = mkdtempSync(join(tmpdir(), 'fengqiao-judges-'))
const run = (program, args, input) => execFileSync(program, args, { cwd: root, input, stdio: 'pipe' })
const { url, stop } = await startDemo()
const [plain, secure, socket, relayed] = [30, 31, 32, 33].map((n) => Number(new URL(url).port) + n)
const [admin, duty] = await Promise.all(['sysadmin', 'duty'].map((name) => person(url, name)))
const village = (await duty('GET', '/organisations')).body.items.find((o) => o.level === 'village').code

let broker
async function startBroker() {
  let said = ''
  broker = spawn('/usr/sbin/mosquitto', ['-c', 'mosquitto.conf'], { cwd: root })
  broker.stderr.on('data', (d) => (said += d))
  await until('mosquitto runs', () => said.includes(' running') || broker.exitCode !== null)
  assert(broker.exitCode === null, said)
}
async function stopBroker() {
  if (broker?.exitCode !== null || broker.signalCode) return
  broker.kill('SIGTERM')
  await once(broker, 'exit')
}
function configure() {
  run('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=broker', '-addext', 'subjectAltName=IP:127.0.0.1',
    '-keyout', 'key.pem', '-out', 'cert.pem'])
  run('mosquitto_passwd', ['-c', '-b', 'passwords', 'box', 'word'])
  chmodSync(join(root, 'passwords'), 0o600)
  writeFileSync(join(root, 'mosquitto.conf'), [
    `user ${userInfo().username}`, 'password_file passwords', 'log_dest stderr',
    `listener ${plain} 127.0.0.1`,
    `listener ${secure} 127.0.0.1`, 'certfile cert.pem', 'keyfile key.pem',
    `listener ${socket} 127.0.0.1`, 'protocol websockets', 'socket_domain ipv4',
  ].join('\n') + '\n')
}
const publish = (topic, lines, ...more) => run('mosquitto_pub',
  ['-h', '127.0.0.1', '-p', plain, '-u', 'box', '-P', 'word', '-q', '1', '-t', topic, '-l', ...more], lines.join('\n') + '\n')

/** platform enters a gauge, and connects a system that subscribes to its uplinks as ChirpStack publishes them. */
async function platform(device, settings, rule = { type: 'water', red: '13' }) {
  const entry = (await duty('POST', '/records', { kind: 'sensor', fields: { title: device, device, village, ...rule } })).body.id
  const all = {
    name: device, may: ['alarms'], pace: 600, until: new Date(Date.now() + 90 * 86_400_000).toISOString().slice(0, 10),
    mqtt_user: 'box', mqtt_password: 'word', mqtt_topics: [`application/+/device/${device}/event/up`],
    signal_paths: ['deviceInfo.devEui=device', 'time=at', 'object.level=value'], ...settings,
  }
  const made = await admin('POST', '/systems', all)
  assert(made.status === 201, JSON.stringify(made.body))
  const send = (levels, ...more) => publish(`application/1/device/${device}/event/up`, levels.map((level, i) =>
    JSON.stringify({ time: new Date(Date.now() - levels.length + i), deviceInfo: { devEui: device }, object: { level } })), ...more)
  const reading = async () => parseFloat((await duty('GET', `/sensors/state?record=${entry}`)).body.reading)
  const troubles = async () => (await admin('GET', '/systems')).body.items.find((s) => s.id === made.body.id).troubles.join()
  return {
    send, reading, troubles,
    change: (more) => admin('PUT', `/systems/${made.body.id}`, { ...all, ...more }),
    says: (words) => until(`its page says ${words}`, async () => (await troubles()).includes(words)),
    hears: (level) => until(`the reading ${level} arrives`, async () => (send([level]), (await reading()) === level)),
    events: async () => (await duty('GET', '/records?queue=all&kind=event&limit=50')).body.items.filter((r) => r.title?.startsWith(device)),
  }
}

const trials = {
  async 'a wrong password is named, and with the right one a retained flood becomes an event'() {
    const p = await platform('aa01', { mqtt_address: `mqtt://127.0.0.1:${plain}`, mqtt_password: 'other' })
    await p.says('不接受用户名或密码')
    p.send([14], '--retain')
    await p.change({ mqtt_password: 'word' })
    await until('its event', async () => (await p.events()).length === 1)
    await p.hears(9)
    assert(!(await p.troubles()), 'the trouble stayed')
  },
  async 'a topic without messages and QoS 0 are named, and 17 MB block nothing'() {
    const p = await platform('aa06', { mqtt_address: `mqtt://127.0.0.1:${plain}` })
    await p.says('没有收到过消息')
    await p.hears(7)
    p.send([8], '-q', '0')
    await p.says('QoS 0')
    p.send(['9'.repeat(17 << 20)])
    await p.says('1 MB')
    await p.hears(9)
  },
  async 'TLS needs the broker’s root'() {
    const p = await platform('aa02', { mqtt_address: `mqtts://127.0.0.1:${secure}` })
    await p.says('证书不可信')
    await p.change({ mqtt_root: readFileSync(join(root, 'cert.pem'), 'utf8') })
    await p.hears(9)
  },
  async 'WebSocket carries signals'() {
    await (await platform('aa03', { mqtt_address: `ws://127.0.0.1:${socket}/mqtt` })).hears(9)
  },
  async '500 reports of rain that were published while the line was cut each count once'() {
    const open = new Set()
    const relay = createServer((near) => {
      const far = connect(plain, '127.0.0.1')
      for (const end of [near, far]) open.add(end.on('error', () => end.destroy()))
      near.pipe(far).pipe(near)
    }).listen(relayed, '127.0.0.1')
    const cut = () => [relay.close(), open.forEach((end) => end.destroy())]
    try {
      const p = await platform('aa04', { mqtt_address: `mqtt://127.0.0.1:${relayed}` },
        { type: 'rain', period: '1h', counts: 'step', red: '50' })
      await p.hears(0)
      cut()
      await p.says('连不上')
      p.send(Array(500).fill(0.1))
      relay.listen(relayed, '127.0.0.1')
      await until('its event', async () => (await p.events()).length === 1)
      assert(await p.reading() === 50, `the hour has ${await p.reading()} mm`)
    } finally {
      cut()
    }
  },
  async 'the box subscribes again at a broker that has forgotten it'() {
    const p = await platform('aa05', { mqtt_address: `mqtt://127.0.0.1:${plain}` })
    await p.hears(8)
    await stopBroker()
    await p.says('连不上')
    await startBroker()
    await p.hears(9)
  },
}

let failed = 0
try {
  configure()
  await startBroker()
  for (const [name, trial] of Object.entries(trials)) {
    await trial().then(() => console.log(`ok   ${name}`), (e) => console.log(`FAIL ${name}: ${e.message}`, ++failed))
  }
} finally {
  await stopBroker()
  await stop()
  rmSync(root, { recursive: true, force: true })
}
process.exit(failed ? 1 : 0)
