import { expect, it } from 'vitest'
import { keepUnchanged } from './record'

it('keeps the full value of an unchanged field, and takes a new field that is hidden', () => {
  const before = { phone: { v: '139****1111', full: '13905851111' }, place: { v: '桥头' } }
  const after = { phone: { v: '139****1111' }, place: { v: '村口' }, idcard: { hidden: true } }
  expect(keepUnchanged(before, after)).toEqual({ ...after, phone: before.phone })
})
