import { expect, it } from 'vitest'
import { findContacts } from './contacts'

const lines = [
  { name: '枫桥派出所', phone: '0575-87020006', level: 'station', pinyin: 'fengqiaopaichusuo', initials: 'fqpcs' },
  { name: '李平', office: '枫桥派出所', phone: '13800010009', pinyin: 'liping', initials: 'lp' },
  { name: '乐山村', phone: '0575-87020026' }, // A phone may have kept a line from before initials were sent.
]

it.each([
  ['', [0, 1, 2]], ['派出所', [0, 1]], ['PCS', [0]], ['lip', [1]], ['0026', [2]], ['057587020006', [0]], ['8702 0026', [2]],
  ['派出所 李', [1]], ['卫生院', []],
])('finds "%s" by name, unit, initials, pinyin or number', (typed, found) => {
  expect(findContacts(lines, typed)).toEqual(found.map((i) => lines[i]))
})
