import { expect, test } from 'vitest'
import { choose, linesOf, readOutgoing, settled, stored, withMeaning, writeOutgoing } from './mapping'

const column = (header: string, field: string) => ({ header, field, sample: 'x' })

test('a name has one meaning, also where it was typed or contains an equals sign', () => {
  expect(withMeaning(['GDBH ＝ title', 'a=b=at'], 'GDBH', 'number')).toEqual(['a=b=at', 'GDBH=number'])
  expect(withMeaning(['a=b=at'], 'a=b', 'due')).toEqual(['a=b=due'])
})

test('a field moves to the column that is chosen, but a time may have two columns', () => {
  const columns = [column('a', 'number'), column('b', 'at'), column('c', '')]
  expect(choose([], columns, 2, 'number')).toEqual(['a=note', 'c=number'])
  expect(choose([], columns, 2, 'at')).toEqual(['c=at'])
  expect(choose([], columns, 1, '')).toEqual(['b=note'])
  const saved = stored(settled(['a=number'], columns))
  expect(saved).toEqual({ columns_in: ['a=number'], noted_in: ['c'] })
  expect(linesOf(saved)).toEqual(['c=note', 'a=number'])
})

test('columns that go out are read as earlier releases stored them', () => {
  expect(readOutgoing('DW＝“a=b”')).toEqual({ heading: 'DW', field: '', fixed: 'a=b' })
  expect(['DFNR=result', 'DW="x"', 'E=""'].map(readOutgoing).map(writeOutgoing)).toEqual(['DFNR=result', 'DW="x"', 'E=""'])
})
