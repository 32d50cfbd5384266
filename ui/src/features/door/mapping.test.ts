import { expect, test } from 'vitest'
import { readOutgoing, writeOutgoing } from './mapping'

test('columns that go out are read as earlier releases stored them', () => {
  expect(readOutgoing('DW＝“a=b”')).toEqual({ heading: 'DW', field: '', fixed: 'a=b' })
  expect(['DFNR=result', 'DW="x"', 'E=""'].map(readOutgoing).map(writeOutgoing)).toEqual(['DFNR=result', 'DW="x"', 'E=""'])
})
