import { describe, expect, it } from 'vitest'
import type { Action, DecidedStep } from '../../shared/types'
import { saidBefore } from './again'

describe('what was done apart', () => {
  const step = (more = {}) => ({
    said: { op: '1', inputs: { to: { v: 'x' }, round: { v: 1 } } },
    choices: [{ step: 'adopt' }],
    ...more,
    differs: [
      { path: '', said: { v: '已交办' } },
      { path: 'urgency', said: { v: 'urgent' } },
      { path: 'people/0/name', said: { v: '王*', masked: true } },
    ],
  })
  it('fills the form of the same step with what was said, and with nothing masked', () => {
    expect(saidBefore({ asks: [{ key: 'to', lookup: true }] } as unknown as Action, step() as unknown as DecidedStep))
      .toEqual({ values: { urgency: 'urgent' }, inputs: { to: 'x' } })
  })
})
