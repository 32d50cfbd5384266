import { describe, expect, it } from 'vitest'
import type { RecordView } from '../shared/types'
import { sharedSteps } from './bulk'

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
})
