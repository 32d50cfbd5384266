import { expect, it } from 'vitest'
import { meant, ownFirst } from '../shared/field'
import type { Action, Kind, Organisation, RecordView, StepDef } from '../shared/types'
import { isOneClick } from './oneclick'

function oneClick(step: Partial<StepDef>, record: object = {}, inputs = {}) {
  const def = { id: 'go', effect: 'move', to: 'next', roles: [], ...step } as StepDef
  const kind = { family: 'event', fields: [{ key: 'accused' }], steps: [def] } as unknown as Kind
  const action = { ...def, step: 'go', allowed: true, asks: def.holder ? [{ key: 'to', required: true }] : [] } as unknown as Action
  return isOneClick(kind, { fields: {}, ...record } as RecordView, action, inputs)
}

it('takes a step with one click only if nothing is required and it can be undone', () => {
  expect(oneClick({ note: 'optional', fields: [{ key: 'line' }] })).toBe(true)
  expect(oneClick({ holder: 'to' }, {}, { to: 'police' })).toBe(true)
  expect(oneClick({ holder: 'to' })).toBe(false)
  expect(oneClick({ note: 'required' })).toBe(false)
  expect(oneClick({ fields: [{ key: 'result', required: true }] })).toBe(false)
  expect(oneClick({ to: undefined, fields: [{ key: 'tasks' }] })).toBe(false)
  expect(oneClick({ to: 'referred', opens: {} } as Partial<StepDef>)).toBe(false)
  expect(oneClick({ effect: 'urge' })).toBe(false)
  expect(oneClick({}, { offered_to: 'neighbour' })).toBe(false)
  expect(oneClick({ holder: 'to' }, { fields: { restricted: { v: 'informer' } } }, { to: 'police' })).toBe(false)
})

it('asks before any step on an entry of a register, since none can be undone', () => {
  const steps = [{ id: 'confirm', effect: 'move' }, { id: 'close', effect: 'move', to: 'closed' }]
  const kind = { family: 'register', fields: [], steps } as unknown as Kind
  const taken = (step: string) => isOneClick(kind, { fields: {} } as RecordView, { step, effect: 'move', allowed: true } as Action)
  expect([taken('confirm'), taken('close')]).toEqual([false, false])
})

it('opens the form while a gate wants one of its fields', () => {
  const step = { fields: [{ key: 'scale' }], needs: [{ when: { field: 'type', in: ['02'] }, present: 'scale' }] }
  expect(oneClick(step, { fields: { type: { v: '01' } } })).toBe(true)
  expect(oneClick(step, { fields: { type: { v: '02' } } })).toBe(false)
  expect(oneClick(step, { fields: { type: { v: '02' }, scale: { v: '01' } } })).toBe(true)
})

it('lists the township’s own units first, and reads whole initials as that unit', () => {
  const organisations = [
    { code: 'county', level: 'county' },
    { code: 'foreign', level: 'station', parent: 'county' },
    { code: 'home', level: 'township', parent: 'county' },
    { code: 'village', level: 'village', parent: 'home', initials: 'lsc' },
    { code: 'grid', level: 'grid', parent: 'village', initials: 'lscdywg' },
    { code: 'police', level: 'station', parent: 'home' },
  ] as Organisation[]
  const choices = organisations.map((o) => ({ value: o.code, text: o.code, initials: o.initials }))
  const order = (key: string) => ownFirst(choices, organisations, 'home', key).map((c) => c.value).join()
  expect(order('to')).toBe('police,village,grid,home,county,foreign')
  expect(order('village')).toBe('village,home,grid,police,county,foreign')
  expect([meant(choices, 'lsc'), meant(choices, 'ls')]).toEqual(['village', 'ls'])
})
