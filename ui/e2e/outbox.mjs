// Many phones on bad lines, switched off at any moment: every report arrives, and once.
import 'fake-indexeddb/auto'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runnerImport } from 'vite'
import { contextIn } from './contexts.mjs'
import { assert, person, settled, timePasses, until } from './kit.mjs'
import { everyEvent, kept, lineTo, photo, pocket, signInAt } from './line.mjs'

/** dice gives the same numbers for the same seed. */
const dice = (seed) => () => (seed = (seed * 48271) % 2147483647) / 2147483647

async function eachOnce(member, words, n) {
  const found = await everyEvent(member, words)
  const wrong = [...found].filter(([, all]) => all.length !== 1 || all[0].files.length !== 1)
  assert(found.size === n && !wrong.length, `${found.size} of ${n}; not once with one picture: ${wrong.map(([title]) => title)}`)
}

export default async function ({ url, test, skip }) {
  const member = await person(url, 'grid')

  await test('500 reports with photos from 50 phones that are cut off and killed arrive once', async () => {
    const { Outbox, waits } = (await runnerImport(fileURLToPath(new URL('../src/shared/offline/outbox.ts', import.meta.url)), {
      configFile: false,
    })).module
    const { user, seal } = (await member('GET', '/session')).body
    const harm = { cut: 0, deaf: 0, killed: 0 }

    /** switchOn gives an outbox, and a promise of the moment at which its phone dies: what it does from then on never ends. */
    function switchOn(n, random) {
      let die, dead
      const death = new Promise((r) => { die = () => { dead ||= ++harm.killed; r(); return new Promise(() => {}) } })
      const outbox = new Outbox({
        database: `phone-${n}`, person: user.id, seal, tagged: () => n % 2 === 0, changed: () => random() < 0.01 && void die(),
        async fetch(path, request) {
          if (dead || random() < 0.03) return die()
          if (random() < 0.1) throw new Error(`cut ${++harm.cut}`)
          const answer = await member.as(path, request)
          if (dead || random() < 0.05) return die()
          if (random() < 0.1) throw new Error(`deaf ${++harm.deaf}`)
          return answer
        },
      })
      return { outbox, death }
    }
    async function work(n) {
      const random = dice(1000 * n + 7)
      for (let written = 0, left = 1; written < 10 || left;) {
        const { outbox, death } = switchOn(n, random)
        for (let more = Math.ceil(random() * 3); more && written < 10; more--) {
          const title = `多机 ${n}-${written++}`
          const bytes = Buffer.concat([Buffer.from([0xff, 0xd8, 0xff, 0xe0]), Buffer.alloc(20_000, title)])
          const parcel = { path: '/records', title, when: 'fields.occurred_at', body: { kind: 'event', fields: { title, type: '01' } } }
          await outbox.add(parcel, [{ name: 'a.jpg', type: 'image/jpeg', bytes }], Date.now() - 59_900) // about to count as having waited
        }
        await Promise.race([outbox.drain(), death])
        const items = await outbox.list()
        assert(!items.some((x) => x.state === 'refused'), JSON.stringify(items.find((x) => x.problem)))
        left = items.filter(waits).length
      }
    }
    const alive = setInterval(() => {}, 1000)
    await Promise.all(Array.from({ length: 50 }, (_, n) => work(n))).finally(() => clearInterval(alive))
    assert(Object.values(harm).every((n) => n > 100), `too little harm: ${JSON.stringify(harm)}`)
    await eachOnce(member, '多机 ', 500)
  })

  const withBrowsers = 'the same with three real browsers, ended by kill -9'
  if (process.env.FENGQIAO_FAULTS !== 'full') return skip(withBrowsers, 'It belongs to "make faults".')
  await test(withBrowsers, async () => {
    const each = 15
    async function work(n) {
      const [random, line, profile] = [dice(n + 1), await lineTo(url), mkdtempSync(join(tmpdir(), 'fengqiao-phone-'))]
      let phone
      async function switchOn() {
        const browser = await contextIn(profile, pocket)
        phone = await browser.newPage()
        await phone.goto(`${line.url}/m`)
      }
      /** awake signs in where the page asks for it. */
      const awake = () => until('the first page', async () => {
        if (await phone.locator('.sign').isVisible()) await signInAt(phone, 'grid').then(() => settled(phone), () => undefined)
        return phone.locator('.phone:not(.closed) .camera').isVisible()
      })
      /** The kept page is shown before the box has said that the session ended, so only the box can tell. */
      const signedIn = () => until('the page stands', () => phone.evaluate(async () => (await fetch('/api/v1/session')).ok)
        .then((ok) => ok || awake().then(() => false)))
      await switchOn()
      await awake()
      await kept(phone)
      const picture = await photo(phone, 1600, 1200)
      for (let i = 0; i < each; i++) {
        line.set('cut') // or a session that has ended would be asked for in the middle of the form
        await phone.reload()
        await awake()
        await phone.locator('#app .camera input').setInputFiles(picture) // The kept copy of the page needs a real tap.
        await phone.getByLabel('说一句').fill(`真机 ${n}-${i}`)
        await phone.getByRole('button', { name: '发送', exact: true }).click()
        await phone.locator('.parcel', { hasText: `真机 ${n}-${i}` }).waitFor()
        line.set('up')
        await phone.reload()
        await signedIn()
        line.set(['up', 'deaf', 'cut'][Math.floor(random() * 3)])
        await timePasses(random() * 300)
        line.set('cut')
        const closed = phone.context().waitForEvent('close')
        execFileSync('pkill', ['-9', '-f', profile])
        await closed
        await switchOn()
      }
      line.set('up')
      await until('all has gone', async () => {
        await phone.reload()
        await signedIn()
        await settled(phone)
        return (await phone.locator('nav').isVisible()) && !(await phone.locator('nav b').count())
      })
      await phone.context().close()
      line.close()
      rmSync(profile, { recursive: true, force: true })
    }
    await Promise.all([0, 1, 2].map(work))
    await eachOnce(member, '真机 ', 3 * each)
  })
}
