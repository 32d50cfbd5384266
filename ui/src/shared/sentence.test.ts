import { describe, expect, it } from 'vitest'
import { phoneIn, villageIn } from './sentence'

describe('a sentence', () => {
  it.each([
    ['路灯不亮，电话13905850777请回电', '13905850777'],
    ['+86 139 0585 0777', '13905850777'],
    ['１３９０５８５０７７７', '13905850777'],
    ['139-0585-0777，即13905850777', '13905850777'],
    ['座机0575-87010001', '0575-87010001'],
    ['13905850777或13905850888', undefined],
    ['13905850777 13905850888', undefined],
    ['身份证130681199001011230', undefined],
    ['工单DH13905850777', undefined],
    ['打过12345，欠13000元，1390585077', undefined],
  ])('%s has the telephone %s', (text, phone) => expect(phoneIn(text)).toBe(phone))

  const village = (name: string, parent = 'town', closed = false) => ({ code: name, name, parent, closed, level: 'village', record: '' })
  const organisations = [
    ...['乐山村', '陈家社区', '洄村', '干溪村', '大干溪村', '永安村', '永安社区'].map((name) => village(name)),
    village('邻镇村', 'other'), village('旧名村', 'town', true), { ...village('town', 'county'), level: 'township' },
  ]
  it.each([
    ['乐山村村口路灯不亮', '乐山村'],
    ['陈家村停水', '陈家社区'],
    ['陈家的狗咬人', undefined],
    ['洄村有人打架', '洄村'],
    ['大干溪村塌方', '大干溪村'],
    ['大干溪村到干溪村的路', undefined],
    ['永安社区停水', '永安社区'],
    ['邻镇村的人到乐山村倒垃圾', '乐山村'],
    ['旧名村', undefined],
  ])('%s has the village %s', (text, code) => expect(villageIn(text, organisations, 'town')).toBe(code))

  it("names a township's village to the county", () => expect(villageIn('乐山村', organisations, 'county')).toBe('乐山村'))
})
