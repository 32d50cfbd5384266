// The audit reaches rsyslog over TLS, with both of its drivers: parsed as RFC 5424, each entry once, also after the server was away.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startDemo } from '../../ui/e2e/box.mjs'
import { assert, person, until } from '../../ui/e2e/kit.mjs'

const root = mkdtempSync(join(tmpdir(), 'fengqiao-judges-'))
const { url, stop } = await startDemo()
const [auditor, duty] = await Promise.all(['auditor', 'duty'].map((name) => person(url, name)))
execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=logs', '-addext', 'subjectAltName=IP:127.0.0.1',
  '-keyout', 'key.pem', '-out', 'cert.pem'], { cwd: root, stdio: 'pipe' })
const authority = readFileSync(join(root, 'cert.pem'), 'utf8')

const fields = ['protocol-version', 'syslogfacility', 'app-name', 'msgid', 'structured-data', 'timereported:::date-unixtimestamp', 'msg']
let server
function startServer(driver, port, clients) {
  writeFileSync(join(root, 'rsyslog.conf'), `
global(workDirectory="${root}" defaultNetstreamDriverCAFile="${root}/cert.pem"
  defaultNetstreamDriverCertFile="${root}/cert.pem" defaultNetstreamDriverKeyFile="${root}/key.pem")
module(load="imtcp" streamDriver.name="${driver}" streamDriver.mode="1" streamDriver.authMode="${clients}")
template(name="fields" type="string" string="${fields.map((name) => `%${name}%`).join('\\t')}\\n")
ruleset(name="audit") { action(type="omfile" file="${root}/${driver}.log" template="fields") }
input(type="imtcp" address="127.0.0.1" port="${port}" ruleset="audit")
`)
  server = spawn('/usr/sbin/rsyslogd', ['-n', '-f', join(root, 'rsyslog.conf'), '-i', join(root, 'pid')], { stdio: 'ignore' })
}
async function stopServer() {
  if (server?.exitCode !== null || server.signalCode) return
  server.kill('SIGTERM')
  await once(server, 'exit')
}
function received(driver) {
  const file = join(root, `${driver}.log`)
  return (existsSync(file) ? readFileSync(file, 'utf8') : '').split('\n').slice(0, -1).map((line) => line.split('\t'))
}
const state = async () => (await auditor('GET', '/audit/syslog')).body
const troubled = (words) => until(`the page says ${words}`, async () => words.test((await state()).problem ?? ''))
async function set(port, trusted) {
  const answer = await auditor('PUT', '/audit/syslog', { address: `127.0.0.1:${port}`, authority: trusted })
  assert(answer.status === 200, JSON.stringify(answer.body))
}

async function hasEverything(driver) {
  const [newest] = (await auditor('GET', '/audit')).body.items
  await until('all is sent', async () => (await state()).progress.includes('全部送出') && received(driver).length >= newest.seq)
  received(driver).forEach(([version, facility, program, action, data, seconds, text], i) => {
    const entry = JSON.parse(text.replace(/^\ufeff/, ''))
    const header = [version, facility, program, action, data].join(' ')
    assert(entry.seq === i + 1 && header === `1 13 fengqiao ${entry.action} [meta sequenceId="${i + 1}"]`, `${header} ${text}`)
    if (entry.seq !== newest.seq) return
    assert(entry.text === newest.sentence && Number(seconds) === Math.floor(newest.at / 1000), `${seconds} ${text}`)
  })
}

try {
  for (const [i, driver] of ['gtls', 'ossl'].entries()) {
    const port = Number(new URL(url).port) + 40 + i
    startServer(driver, port, 'x509/certvalid')
    await set(port, '')
    await troubled(/不受信任/)
    await set(port, authority)
    await troubled(/客户端证书/)
    await stopServer()
    assert(!received(driver).length, 'a server that wants a client certificate took entries')

    startServer(driver, port, 'anon')
    await hasEverything(driver)
    await stopServer()
    await duty('POST', '/search', { q: `1380000432${i}` })
    await troubled(/连不上/)
    startServer(driver, port, 'anon')
    await hasEverything(driver)
    await stopServer()
    const all = received(driver).join()
    assert(all.includes('按电话号码检索') && !all.includes('1380000432'), 'the search is missing, or has its number')
    console.log(`ok   rsyslog with ${driver} has ${received(driver).length} entries, each once`)
  }
} finally {
  await stopServer()
  await stop()
  rmSync(root, { recursive: true, force: true })
}
