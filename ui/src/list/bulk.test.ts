import { describe, expect, it } from 'vitest'
import type { RecordView } from '../shared/types'
import { saidOf, sharedSteps, wordingsOf } from './bulk'

describe('several at once', () => {
  const matter = (kind: string) =>
    ({
      kind,
      actions: ['urge', 'move'].map((effect) => ({ step: effect, title: effect, effect, allowed: true })),
    }) as unknown as RecordView
  it('urges matters of every kind, and moves each kind by itself', () => {
    const steps = sharedSteps([matter('event'), matter('hazard'), matter('petition')])
    expect(steps.map((s) => [s.action.step, s.possible])).toEqual([['urge', 3], ['move', 1], ['move', 1], ['move', 1]])
  })
  it('sends a wording only once it was seen, and confirmed where it has concerns', () => {
    const worded = (wording: object) =>
      ({ ...matter('event'), wording: { missing: true, steps: ['move'], ...wording } }) as RecordView
    const records = [worded({ text: 'a lamp' }), worded({ text: '', draft: 'at no. 12', concerns: ['a house number'] }), matter('hazard')]
    const all = wordingsOf(records, 'move', () => ({}))
    const sent = () => all.map((one) => saidOf(one, {}).wording)
    expect(sent()).toEqual([undefined, undefined])
    for (const one of all) one.see()
    expect(sent()).toEqual(['a lamp', undefined])
    all[1].wording.agree()
    expect(sent()).toEqual(['a lamp', 'at no. 12'])
  })
})
