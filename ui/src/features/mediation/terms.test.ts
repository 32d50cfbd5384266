import { describe, expect, it } from 'vitest'
import { read } from '../../shared/typed'
import { addClause, firstBlank, inCapitals, inFiguresAndCapitals, rename, reword, usableNames, wordingOf } from './terms'

/** Reads capitals digit by digit, as a teller does. It shares nothing with the code under test. */
function parse(capitals: string): number {
  const places: Record<string, number> = { 拾: 10, 佰: 100, 仟: 1000 }
  let [fen, hundredMillions, tenThousands, section, digit] = [0, 0, 0, 0, 0]
  for (const c of capitals) {
    const value = '零壹贰叁肆伍陆柒捌玖'.indexOf(c)
    if (value >= 0) {
      digit = value
      continue
    }
    if (places[c]) section += digit * places[c]
    else if (c === '万') [tenThousands, section] = [(section + digit) * 1e4, 0]
    else if (c === '亿') [hundredMillions, tenThousands, section] = [(tenThousands + section + digit) * 1e8, 0, 0]
    else if (c === '元') fen = (hundredMillions + tenThousands + section + digit) * 100
    else if (c === '角') fen += digit * 10
    else if (c === '分') fen += digit
    digit = 0
  }
  return fen
}

/** Seeded sums of 1 to 14 digits, half of which are zeros. */
function* sums(count: number) {
  let seed = 20261227
  const below = (n: number) => (seed = (seed * 48271) % 2147483647) % n
  for (let i = 0; i < count; i++) yield Number(Array.from({ length: 1 + below(14) }, () => (below(2) ? below(10) : 0)).join(''))
}

describe('a sum in an agreement', () => {
  it.each([
    [0, '零元整'], [5, '伍分'], [50, '伍角'], [1000, '壹拾元整'], [140950, '壹仟肆佰零玖元伍角'], [600714, '陆仟零柒元壹角肆分'],
    [1640902, '壹万陆仟肆佰零玖元零贰分'], [10700053, '壹拾万柒仟元伍角叁分'], [100000100, '壹佰万零壹元整'],
    [10000500000, '壹亿零伍仟元整'], [1e14, '壹万亿元整'],
  ])('%d fen are %s', (fen, capitals) => expect(inCapitals(fen)).toBe(capitals))

  it('stands in capitals and figures', () => expect(inFiguresAndCapitals(600000)).toBe('人民币陆仟元整（¥6,000.00）'))

  it('reads back as itself in both forms, with no stray zero and no unit without its digit', () => {
    for (const fen of sums(5000)) {
      const [, capitals, figures] = /^人民币(.+)（¥(\d{1,3}(?:,\d{3})*\.\d\d)）$/.exec(inFiguresAndCapitals(fen))!
      expect([parse(capitals), Number(figures.replace(/\D/g, ''))]).toEqual([fen, fen])
      if (fen) expect(capitals).not.toMatch(/^零|零[零拾佰仟万亿元角分整]|(^|[^壹贰叁肆伍陆柒捌玖])[拾佰仟角分]/)
      expect(capitals.endsWith('整')).toBe(fen % 100 === 0)
      if (fen >= 100 && fen < 1e10) expect(read('money', capitals)).toBe(fen) // That reader refuses a number that lacks a needed zero.
    }
  })
})

describe('the terms', () => {
  const clause = '被申请人【履行期限】在【位置】支付【金额】。'
  const unknown = wordingOf(undefined, 'dated', '2026-13')

  it('follow the sum and the deadline as they are typed, changed and cleared', () => {
    const [first, second] = [wordingOf(600000, 'dated', '2027-01-05'), wordingOf(50, 'immediate', '2027-01-05')]
    const drafted = reword(addClause('', clause, unknown), unknown, first)
    expect(drafted).toBe('一、被申请人于2027年1月5日前在【位置】支付人民币陆仟元整（¥6,000.00）。')
    expect(reword(drafted, first, second)).toBe('一、被申请人于达成协议时当场在【位置】支付人民币伍角（¥0.50）。')
    expect(reword(drafted, first, unknown)).toBe(`一、${clause}`)
  })

  it('follow a name through every key that is typed, and leave other words alone', () => {
    let [names, terms] = [['甲（某）厂', '王明华', '王明'], '被申请人王明华、王明向申请人甲（某）厂付清。王家的树不砍。']
    for (const typed of ['王明', '王', '', '汪', '汪明华']) {
      const now = usableNames(names, [names[0], typed, names[2]])
      terms = rename(terms, names, now)
      names = now
    }
    expect(terms).toBe('被申请人汪明华、王明向申请人甲（某）厂付清。王家的树不砍。')
    expect(rename('申请人A(1)收款。', ['A(1)'], ['B$&'])).toBe('申请人B$&收款。')
  })

  it('are numbered on, after what was typed by hand', () => {
    let terms = '互相道歉。\n'
    for (let i = 0; i < 10; i++) terms = addClause(terms, '略', unknown)
    expect(terms.split('\n').map((line) => line.split('、')[0]).join(' ')).toBe('一 二 三 四 五 六 七 八 九 十 十一')
  })

  it('offer the blank that only the mediator can fill', () => expect(clause.slice(...firstBlank(clause))).toBe('【位置】'))
})
