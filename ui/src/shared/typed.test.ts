import { mount } from '@vue/test-utils'
import { describe, expect, it } from 'vitest'
import { useField } from './field'
import { isRead, read, written } from './typed'
import type { Field } from './types'

describe('what is typed', () => {
  const feb = Date.UTC(2026, 1, 1, 1, 5)
  it.each<[Field['type'], string, unknown]>([
    ['money', '800', 80_000], ['money', '800.', 80_000], ['money', '￥１，２００．５元', 120_050], ['money', '3万', 3_000_000],
    ['money', '1.25万元', 1_250_000], ['money', '0.1', 10],
    ['money', '5000元整', 500_000], ['money', '伍仟元整', 500_000], ['money', '人民币壹万贰仟叁佰圆伍角整', 1_230_050],
    ['money', '两万零五元六分', 2_000_506], ['money', '五百一元', '五百一元'], ['money', '约5000', '约5000'],
    ['money', '三百', 30_000], ['money', '五千元', 500_000], ['money', '500块钱', 50_000], ['money', '3千', 300_000], ['money', '一万二', '一万二'],
    ['money', '1.005', '1.005'], ['money', '-5', '-5'], ['money', ' ', ''], ['int', '3人', 3],
    ['int', '十五', 15], ['int', '一百二十户', 120], ['int', '二四', '二四'], ['int', '人', '人'],
    ['int', '12', 12], ['int', '1,200', 1200], ['int', '十几', '十几'], ['int', '1.5', '1.5'],
    ['date', '2026-12-31', '2026-12-31'], ['date', '20261231', '2026-12-31'], ['date', '2026年2月1日', '2026-02-01'],
    ['date', '2026/2/1', '2026-02-01'],
    ['date', '2026-02-30', '2026-02-30'], ['date', '31.12.2026', '31.12.2026'], ['date', '12-31', '12-31'],
    ['date', '2026-13-01', '2026-13-01'],
    ['time', '2026-02-01 09:05', feb], ['time', '2026-02-01T09:05', feb], ['time', '2026年2月1日 9时05分', feb],
    ['time', '2026-02-01', '2026-02-01'], ['time', '2026-02-01 25:00', '2026-02-01 25:00'],
    ['text', ' 全角，ＡＢ ', ' 全角，ＡＢ '],
  ])('as %s: %s', (type, text, value) => {
    expect(read(type, text)).toEqual(value)
    if (typeof value === 'number') expect(read(type, written(type, value))).toBe(value)
  })
  it('and is too long stands whole, with its length; blanks in numbers are free', () => {
    const told = (f: Partial<Field>, text: string) => {
      let problem = ''
      const field = { key: 'f', type: 'text', title: { zh: 'f', en: 'f' }, max: 18, ...f } as Field
      const Input = {
        setup: () => {
          problem = useField({ field, path: 'f', values: { f: text }, errors: {} }, () => undefined).problem.value
          return () => null
        },
      }
      mount(Input)
      return problem
    }
    expect([told({}, '界址纠纷'), told({ mask: 'idcard' }, '110105 19491231 002X')]).toEqual(['', ''])
    expect(told({}, '字'.repeat(20))).toContain('20')
  })
  it('and cannot be read is no date, nor a number', () => {
    expect(
      [isRead('date', '2026-02-30'), isRead('date', '2026-02-28'), isRead('money', '三百'), isRead('money', 300), isRead('text', '三百')],
    ).toEqual([false, true, false, true, true])
  })
})

describe('a code that the table lacks', () => {
  const choicesOf = (type: Field['type'], v: unknown) => {
    const field = { key: 'f', type, table: 'of_a_later_release', title: { zh: 'f', en: 'f' } } as Field
    let shown: unknown[] = []
    mount({
      setup: () => {
        const { choices, problem } = useField({ field, path: 'f', values: { f: v }, standing: { f: { v } }, errors: {} }, () => undefined)
        shown = [choices.value.map((c) => c.text), problem.value]
        return () => null
      },
    })
    return shown
  }
  it('stays a choice while it stands in the field', () => {
    expect(choicesOf('code', 'z9')).toEqual([['z9'], ''])
    expect(choicesOf('codes', ['z8', 'z9'])).toEqual([['z8', 'z9'], ''])
    expect(choicesOf('code', '')).toEqual([[], ''])
  })
})
