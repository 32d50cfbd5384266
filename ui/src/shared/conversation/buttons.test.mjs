// Holds the pages of all shipped kinds to their limits. It reads the catalogue's files, and gives each role every step that it may have.
import { readdirSync, readFileSync } from 'node:fs'
import { load } from 'js-yaml'
import { expect, it } from 'vitest'
import { arrange, givesFeedback } from './buttons'
import { addable, correctable } from './corrections'
import { requestsOf } from './requests'
import { isCovered } from './tasks'

const read = (path) => load(readFileSync(`../node/${path}`, 'utf8'))
const generic = readdirSync('../node/internal/core/catalog/generic').sort().map((name) => read(`internal/core/catalog/generic/${name}`))
function expanded(kind) {
  const { version = 0, steps: wanted, except = [], roles, start } = kind.generic ?? {}
  const added = generic.slice(0, version).flat().filter((s) => (wanted?.includes(s.id) ?? true) && !except.includes(s.id))
    .map((s) => ({ ...s, to: s.to === '@start' ? start : s.to, roles: s.roles.flatMap((r) => (r[0] === '@' ? roles[r.slice(1)] : r)) }))
  const states = kind.states.map((s) => ({ // Roughly what the box adds.
    ...s, phase: s.tone === 'active' ? 'working' : 'done', outcome: { good: 'positive', bad: 'negative' }[s.tone],
  }))
  return { ...kind, states, steps: [...new Map([...kind.steps, ...added, ...kind.steps].map((s) => [s.id, s])).values()] }
}
const kinds = readdirSync('../node', { recursive: true }).filter((path) => /kinds\/\w+\.yaml$/.test(path)).map(read).map(expanded)
const event = kinds.find((k) => k.id === 'event')

const neverActions = ['create', 'attach', 'merge_from', 'unmerge_child', 'restate', 'renumber', 'receipt']
const forUnit = ['sign', 'arrive', 'return', 'resolve']
function page(kind, stateID, role, facts) {
  const state = kind.states.find((s) => s.id === stateID)
  const { asked, offered_to: offer, helps } = facts
  const needs = { extend: asked, refuse: asked, take_over: offer, return_offer: offer, withdraw_offer: offer, assist_done: helps }
  const actions = kind.steps
    .filter((s) => s.roles.includes(role) && !neverActions.includes(s.effect) && !s.id.startsWith('go_on_'))
    .filter((s) => (s.from ? s.from.includes('*') || s.from.includes(stateID) : !state.closed))
    .map((s) => ({
      step: s.id, title: s.title.zh, effect: s.effect, holder: s.holder, document: s.document,
      allowed: !(s.effect in needs) || !!needs[s.effect], for: facts.dispatch && forUnit.includes(s.id) ? 'unit' : undefined,
    }))
  return { kind: kind.id, state: stateID, closed: state.closed, fields: {}, timeline: [], actions, ...facts }
}
const sentOut = { dispatch: { sent_at: 5 }, holder: 'unit', custodian: 'township' }
const requested = { asked: [{ kind: 'ask_extension' }, { kind: 'ask_suspension' }], offered_to: 'neighbour', helps: true }
function places(kind, record, taken) {
  const { main, others, menu } = arrange(kind, record, record.actions, taken)
  const ids = (actions) => actions.map((a) => a.step)
  return {
    main: main?.step, buttons: ids(main ? [main, ...others] : others), menu: menu.map((entry) => ids(entry.actions)),
    banners: requestsOf(record).map((r) => ids(r.answers.map((x) => x.action))),
  }
}

it('shows at most three buttons and seven entries, and loses no step, for every kind, state and role', () => {
  const inBoxOrValue = ['note', 'feedback', 'reply', 'answer', 'amend']
  const wrong = new Set()
  function check(kind, record, role, taken) {
    const { buttons, menu, banners } = places(kind, record, taken)
    const all = [...buttons, ...menu.flat(), ...new Set(banners.flat())]
    const fail = (what) => wrong.add(`${kind.id}, ${record.state}, ${role}: ${what}`)
    if (buttons.length + taken.buttons > 3) fail(`buttons ${buttons}`)
    if (menu.length + taken.entries > 7) fail(`${menu.length} entries`)
    // A response draws the steps of its tasks beside them.
    for (const task of menu) if (task.length > 7 && kind.id !== 'incident') fail(`one task has ${task}`)
    for (const { step, allowed } of record.actions.filter((a) => !isCovered(kind, record.state, a.step))) {
      if (allowed && !inBoxOrValue.includes(step) && all.filter((id) => id === step).length !== 1) fail(`${step} has not one place`)
    }
  }
  const [desk, phone] = [{ buttons: 0, entries: 1 }, { buttons: 2, entries: 0 }]
  for (const kind of kinds) {
    for (const role of new Set(kind.steps.flatMap((s) => s.roles).filter((r) => r !== 'box'))) {
      const records = kind.states.flatMap((state) => [{ mine: true }, sentOut, requested].map((facts) => page(kind, state.id, role, facts)))
      for (const record of records) for (const taken of [desk, phone]) check(kind, record, role, taken)
    }
  }
  expect(kinds.length).toBeGreaterThan(50)
  expect([...wrong]).toEqual([])
})

it('answers a request in its banner, and joins the conversions', () => {
  const leader = places(event, page(event, 'in_progress', 'leader', { ...sentOut, ...requested }))
  expect(leader.banners.slice(0, 2)).toEqual([['extend', 'refuse'], ['suspend', 'refuse']])
  expect(leader.menu).toContainEqual(['to_mediation', 'to_petition', 'to_legal_aid', 'to_errand'])
})

it('keeps the report to the police in the menu of a case, and has one entry for giving mediation up', () => {
  const kind = kinds.find((k) => k.id === 'mediation')
  const at = (state) => places(kind, page(kind, state, 'mediator', { mine: true }))
  const shown = (state) => [...at(state).buttons, ...at(state).menu.flat()]
  for (const state of ['breached', 'closed']) expect(at(state).menu.flat()).toContain('escalate')
  expect(shown('mediating').filter((step) => ['fail', 'terminate'].includes(step))).toEqual(['terminate'])
  expect(shown('agreed_written')).not.toContain('perform_part')
})

it('makes the result the main button for a unit that works by telephone', () => {
  const main = (facts) => places(event, page(event, 'in_progress', 'duty_officer', { ...sentOut, ...facts })).main
  expect([main({ unreached: [{ id: 'unit' }] }), main({ dispatch: { by_telephone: true } })]).toEqual(['resolve', 'resolve'])
  expect(main({})).toBe('urge')
})

it('has a button for the call until such a unit was told of its latest work', () => {
  const asks = (dispatch) => places(event, page(event, 'in_progress', 'duty_officer', { ...sentOut, dispatch })).buttons.includes('told')
  expect([{ by_telephone: true }, { by_telephone: true, told: true }, {}].map(asks)).toEqual([true, false, false])
})

it('leaves notes and feedback to the message box, but not the written answers of a petition or a notice', () => {
  const shown = (id, state, role) => {
    const kind = kinds.find((k) => k.id === id)
    const { buttons, menu } = places(kind, page(kind, state, role, { mine: true }))
    return [...buttons, ...menu.flat()].filter((step) => ['note', 'feedback', 'reply', 'answer'].includes(step))
  }
  expect(shown('event', 'in_progress', 'village_cadre')).toEqual([])
  expect(shown('petition', 'handling', 'petition_officer')).toEqual(['reply'])
  expect(shown('notice', 'issued', 'village_cadre')).toEqual(['answer'])
  expect([{ mine: true }, sentOut].map((facts) => givesFeedback(page(event, 'in_progress', 'duty_officer', facts)))).toEqual([true, false])
})

it('offers no locked value for correction, and adds only what is empty and belongs to no later step', () => {
  const record = { state: 'accepted', fields: { village: { v: '1' } } }
  const fields = correctable(event, record, { locked: ['urgency'] })
  const among = (list) => ['village', 'place', 'urgency', 'result', 'receipt'].filter((key) => list.some((f) => f.key === key))
  expect(among(fields)).toEqual(['village', 'place', 'result'])
  expect(among(addable(event, record, fields))).toEqual(['place'])
})
