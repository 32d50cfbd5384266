import { expect, it } from 'vitest'
import { cannotWait, heldBack, inPlace, type Line } from './steady'

it('moves no line, and shows or counts every fresh one', () => {
  let seed = 7
  const random = (n: number) => (seed = (seed * 48271) % 2147483647) % n
  const some = (stamp: string) => [...'abcdefgh'].filter(() => random(3)).map((key) => ({ key, stamp, heading: `g${random(2)}` }) as Line)
  for (let round = 0; round < 500; round++) {
    const [shown, fresh] = [some('old'), some('new').reverse()]
    const kept = inPlace(shown, fresh)
    expect(kept.map((l) => l.key + l.heading)).toEqual(shown.map((l) => l.key + l.heading))
    expect(kept.filter((l) => l.gone).every((l) => !fresh.some((f) => f.key === l.key))).toBe(true)
    expect([...kept.filter((l) => !l.gone), ...heldBack(kept, fresh)].map((l) => l.key + l.stamp).sort())
      .toEqual(fresh.map((l) => l.key + l.stamp).sort())
  }
})

it('holds back neither an emergency nor its news', () => {
  const [plain, grave] = [{ key: 'a' }, { key: 'a', pinned: true }] as Line[]
  expect(cannotWait([], [plain])).toBe(false)
  expect(cannotWait([grave], [grave])).toBe(false)
  expect(cannotWait([], [grave])).toBe(true)
  expect(cannotWait([plain], [grave])).toBe(true)
  expect(cannotWait([grave], [{ ...grave, news: { id: '1', at: 1, text: '' } }])).toBe(true)
})
