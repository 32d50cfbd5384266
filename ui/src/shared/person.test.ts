import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { belongsTo, glimpsePlace, isOwner, ownerNote, restoreOwner } from './person'

beforeEach(() => localStorage.clear())
afterEach(() => vi.useRealTimers())

it.each(['', 'earlier 1'])('restores the owner whom a killed browser forgot, and who was noted after "%s"', (survived) => {
  belongsTo('owner')
  const copy = ownerNote()
  localStorage.setItem('person', survived)
  localStorage.setItem(glimpsePlace, 'the page of somebody else')
  restoreOwner(copy)
  expect(isOwner('owner')).toBe(true)
  expect(localStorage.getItem(glimpsePlace)).toBeNull()
})

it('does not restore an owner after somebody else signed in, even with the clock set back', () => {
  belongsTo('owner')
  const copy = ownerNote()
  vi.setSystemTime(Date.now() - 3600_000)
  belongsTo('next')
  restoreOwner(copy)
  expect(isOwner('next')).toBe(true)
})
