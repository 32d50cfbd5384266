import { describe, expect, it } from 'vitest'
import { endangered, firstPlan, plannedTasks, unitsOf } from './plan'
import { atClock } from './response'

describe('a plan', () => {
  it('gives the tasks of a response level, the first due first', () => {
    const action = (task: string, within: number, from: number) => ({ task, who: 'x', within, from })
    const plan = { id: 'flood', actions: [action('b', 60, 4), action('a', 10, 3), action('c', 5, 1)] }
    expect(plannedTasks(plan, 3, 1000)).toEqual({
      'tasks/0/task': 'a', 'tasks/0/who': 'x', 'tasks/0/due_at': 601_000,
      'tasks/1/task': 'b', 'tasks/1/who': 'x', 'tasks/1/due_at': 3_601_000,
    })
    expect(plannedTasks(undefined, 1, 0)).toEqual({})
  })
  it('of a new type begins with what every emergency asks for, without its name', () => {
    const first = firstPlan([{ id: 'general', actions: [{ task: '报告带班领导', who: '值班员', within: 5, from: 4 }] }])
    expect(first).toMatchObject({ plan: undefined, 'actions/0/task': '报告带班领导', 'actions/0/from': '4' })
    expect(firstPlan([])).toEqual({})
  })
  it('goes to the units that answer to its posts', () => {
    const posts = [{ name: '派出所', units: ['S04'] }, { name: '林业站' }, { name: '村（社区）', villages: true }]
    expect(unitsOf('派出所、村（社区）', posts, '001', {})).toEqual(['S04', '001'])
    expect(unitsOf('林业站', posts, '001', {})).toEqual([])
    expect(unitsOf('林业站', posts, '001', { 林业站: ['S06'] })).toEqual(['S06'])
  })
  it('reaches the villages with a danger zone when a flood names none', () => {
    const posts = [{ name: '村', villages: true, units: ['001', '002'] }]
    const units = (plan: string, village?: string) => unitsOf('村', posts, village, endangered(posts, { plan, village }))
    expect([units('flood'), units('flood', '003'), units('fire')]).toEqual([['001', '002'], ['003'], []])
  })
  it('takes a time of the clock as that of the last day', () => {
    const now = Date.UTC(2026, 11, 22, 16, 10) // 00:10 here
    expect(atClock('23:15', now)).toBe(Date.UTC(2026, 11, 22, 15, 15))
    expect(atClock('00:05', now)).toBe(Date.UTC(2026, 11, 22, 16, 5))
  })
})
