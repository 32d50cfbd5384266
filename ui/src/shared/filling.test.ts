import { describe, expect, it } from 'vitest'
import { entered, nextDue, written } from './filling'
import { notYet, ofEach } from './gates'
import { following, monthLater } from './group'
import { setServerTime } from './live'
import type { DocumentType, Field, Kind } from './types'

const field = (key: string, type: Field['type'], more = {}): Field => ({ key, type, title: { zh: key, en: key }, ...more })
const sessions = field('sessions', 'group', { fields: [field('held_at', 'time', { required: true }), field('content', 'text')] })
const parties = field('parties', 'group', { fields: [field('name', 'text', { required: true }), field('consent', 'code')] })
const kind = {
  fields: [field('facts', 'text'), sessions, parties],
  gates: [{ id: 'accepting', rules: [{ any: [{ every: 'parties', pass: { field: 'consent', in: ['given'] } }] }] }],
} as unknown as Kind

describe('a form fills in what is known', () => {
  it('opens a new entry where the step writes one', () => {
    const asked = [sessions, parties].map((f) => ({ field: f, required: true }))
    expect(entered(asked, {})).toEqual({ 'sessions/0/held_at': '' })
    expect(entered(asked, { 'sessions/0/held_at': 1 })).toEqual({ 'sessions/1/held_at': '' })
    expect(entered([{ field: sessions, required: false }], {})).toEqual({})
  })
  it('takes over into a document what was entered of the same occasion, and has today as its day', () => {
    setServerTime(Date.UTC(2026, 11, 22, 17)) // the 23rd in UTC+8
    const record = { fields: [sessions.fields![0], sessions.fields![1], field('signed_on', 'date', { required: true })] } as DocumentType
    const said = { 'sessions/0/held_at': 1, 'sessions/0/content': '首次', 'sessions/1/held_at': 2, 'sessions/1/content': '再次' }
    const standing = { facts: 'x', ...said }
    expect(written(kind, record, 0, standing)).toEqual({ held_at: 1, content: '首次', signed_on: '2026-12-23' })
    expect(written(kind, record, 5, standing).content).toBe('再次')
    expect(written(kind, { fields: [field('facts', 'text'), field('name', 'text')] } as DocumentType, 0, standing)).toEqual({ facts: 'x' })
  })
  it('goes on with instalments a month later, each with the same sum', () => {
    expect(['2026-12-15', '2027-01-31', '2027-02-28', '2028-01-30', '2026-04-30'].map(monthLater))
      .toEqual(['2027-01-15', '2027-02-28', '2027-03-31', '2028-02-29', '2026-05-31'])
    const plan = [field('due_on', 'date', { future: true }), field('amount', 'money'), field('paid_on', 'date')]
    const before = { due_on: '2027-01-31', amount: 1_700_000, paid_on: '2027-01-30' } as Record<string, unknown>
    expect(following(plan, (key) => before[key])).toEqual({ due_on: '2027-02-28', amount: 1_700_000 })
    expect(following(plan, () => undefined)).toEqual({})
    expect(following(parties.fields!, () => 'x')).toEqual({})
  })
  it('sets the time to perform to the first instalment that is open', () => {
    const plan = { 'instalments/0/due_on': '2027-01-31', 'instalments/1/due_on': '2027-02-28' }
    expect(nextDue(plan)).toEqual({ perform_by: '2027-01-31' })
    expect(nextDue({ ...plan, 'instalments/0/paid_on': '2027-01-30' })).toEqual({ perform_by: '2027-02-28' })
    expect(nextDue({ 'instalments/0/due_on': '2027-01-31', 'instalments/0/paid_on': '2027-01-30' })).toEqual({})
  })
  it('gives the next milestone to whoever has it', () => {
    const later = { 'milestones/0/due_on': '2027-03-01', 'milestones/0/who': 'b' }
    const plan = { ...later, 'milestones/1/due_on': '2027-02-01', 'milestones/1/who': 'a' }
    expect(nextDue(plan)).toEqual({ next_on: '2027-02-01', assigned: ['a'] })
    expect(nextDue({ ...plan, 'milestones/1/done_on': '2027-01-30' })).toEqual({ next_on: '2027-03-01', assigned: ['b'] })
    expect(nextDue({ 'milestones/0/due_on': '2027-03-01', 'milestones/0/done_on': '2027-02-27' })).toEqual({ next_on: '' })
  })
  it('asks of each party what the gate of the step wants', () => {
    const step = (gate?: string) => ({ id: 'x', effect: 'move', roles: [], title: { zh: '', en: '' }, gate }) as never
    expect([ofEach(kind, step('accepting'), 'parties'), ofEach(kind, step(), 'parties')]).toEqual([['consent'], []])
  })
  it('asks how each of a panel votes once they have met', () => {
    const panel = field('panel', 'group', { fields: [field('name', 'text'), field('vote', 'code')] })
    const invite = { id: 'hear', effect: 'suspend', to: 'hearing' }
    const meet = { id: 'heard', effect: 'resume', from: ['hearing'], gate: 'heard' }
    const gate = { id: 'heard', rules: [{ every: 'panel', pass: { present: 'vote' } }] }
    const heard = { fields: [panel], steps: [invite, meet], gates: [gate] }
    const of = (step: object) => notYet(heard as never, step as never, 'panel')
    expect([of(invite), of(meet)]).toEqual([['vote'], []])
  })
})
