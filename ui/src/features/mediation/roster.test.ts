import { describe, expect, it } from 'vitest'
import { withParties } from './parties'
import { readRoster } from './roster'

const table = (...rows: string[]) => rows.map((row) => `${row.replace(/\|/g, '\t')}\r\n`).join('')
const card = '11010519491231002X'
const said = (text: string) => readRoster(text).remarks.map((r) => `${r.line} ${r.what} ${r.text}`)

describe('a pasted list', () => {
  it('is read from a sheet with a title, wrapped cells and a total', () => {
    const text = table('欠薪名单|||||||', '序号|姓　名|身份证号码|联系电话|身份证地址|应发工资|"拖欠金额\n（元）"|备注',
      `1|张　三|'${card.toLowerCase()}|138 0000 0001|"枫源村\n1号"|9000| ¥8,200.50 |代表`, '|||||||',
      '2|李𬱖|3.30681E+17|无||9000|约八千|', '合 计||||||16200.5|', '制表：王五|||||||')
    expect(readRoster(text).people).toEqual([
      { name: '张三', idcard: card, phone: '13800000001', address: '枫源村 1号', amount: 820050, representative: true }, { name: '李𬱖' },
    ])
    expect(said(text)).toEqual(['1 unreadLine 欠薪名单', '3 unreadColumn 应发工资', '5 rounded 3.30681E+17', '5 unreadCell 约八千',
      '6 otherTotal 16200.5', '7 unreadLine 制表:王五'])
  })

  it.each([table(`1|张三|男|${card}|13800000001|8,200`), `张三，男，${card}，13800000001，8,200元`,
    `1. 张三 男 ${card} 13800000001 ８２００`])(
    'needs no headings: %s', (text) => {
      expect(readRoster(text))
        .toEqual({ people: [{ name: '张三', sex: '1', idcard: card, phone: '13800000001', amount: 820000 }], remarks: [] })
    })

  it('takes the unit from the heading, and does not guess among sums', () => {
    expect(readRoster(table('姓名|金额（万元）', '张三|1.2')).people[0].amount).toBe(1200000)
    expect(said(table('张三|300|8200'))).toEqual(['1 unreadCell 300', '1 unreadCell 8200'])
    expect(said(table('姓名|日工资|金额', '张三|300|82,5'))).toEqual(['2 unreadColumn 日工资', '2 unreadCell 82,5'])
  })

  it('reads a numbered name, and a telephone that is formatted as a number', () => {
    expect(readRoster(table('姓名|电话', '张伟2|13,800,000,001.00')).people).toEqual([{ name: '张伟2', phone: '13800000001' }])
  })

  it('keeps namesakes and names a repeated row', () => {
    const text = table('姓名|身份证', `张三|${card}`, '张三|330681199001011234', `张三|${card}`)
    expect([readRoster(text).people.length, said(text)]).toEqual([2, [`4 twice 张三 ${card}`]])
  })
})

it('a clause names who pays whom, in either direction', () => {
  expect(withParties('被申请人向申请人付款。', '申请人甲', '被申请人乙')).toBe('申请人甲向被申请人乙付款。')
  expect(withParties('被申请人向申请人付款。', '', '申请人甲')).toBe('【履行方】向申请人甲付款。')
})
