import { expect, test } from 'vitest'
import { nextSort, toggle } from './table'

const keys = ['a', 'b', 'c', 'd']

test('a click toggles one row, and Shift+click a range in either direction', () => {
  expect(toggle(keys, ['a'], 'c')).toEqual(['a', 'c'])
  expect(toggle(keys, ['d'], 'b', 'd').sort()).toEqual(['b', 'c', 'd'])
  expect(toggle(keys, keys, 'c', 'a')).toEqual(['d'])
  expect(toggle(keys, [], 'b', 'a row that has left')).toEqual(['b'])
})

test('a second click on a column reverses the order', () => {
  expect(nextSort({ by: 'due', descending: false }, 'due')).toEqual({ by: 'due', descending: true })
  expect(nextSort({ by: 'due', descending: false }, 'title')).toEqual({ by: 'title', descending: false })
})
