import { expect, it } from 'vitest'
import { hollow, keepUnchanged } from './record'
import type { Action } from './types'

it('offers no step that would answer a question which nobody asked', () => {
  const step = (effect: string, more = {}) => ({ step: effect, effect, allowed: false, why: '没有', ...more }) as unknown as Action
  expect(hollow(step('adopt'))).toBe(true)
  expect(hollow(step('extend', { allowed: true }))).toBe(false)
  expect(hollow(step('extend', { missing: [{ message: '缺少办理结果' }] }))).toBe(false) // says what to do
  expect(hollow(step('move'))).toBe(false)
})

it('keeps the full value of an unchanged field, and takes a new field that is hidden', () => {
  const before = { phone: { v: '139****1111', full: '13905851111' }, place: { v: '桥头' } }
  const after = { phone: { v: '139****1111' }, place: { v: '村口' }, idcard: { hidden: true } }
  expect(keepUnchanged(before, after)).toEqual({ ...after, phone: before.phone })
})
