# 重点物品: who sells dangerous goods, how much is in stock, and when it was inspected. It names sellers and never buyers.
id: goods
version: 1
level: 2
title: {zh: 重点物品和瓶装燃气, en: Key goods and bottled gas}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]
unique: [title, seller]

tables:
  - id: goods_type
    title: {zh: 类别, en: Kind}
    codes:
      - {code: gas, zh: 瓶装燃气, en: Bottled gas, also: 液化气 煤气}
      - {code: fireworks, zh: 烟花爆竹, en: Fireworks}
      - {code: fuel, zh: 散装汽油, en: Loose fuel}
      - {code: chemical, zh: 危险化学品, en: Chemicals}
      - {code: pesticide, zh: 高毒农药, en: Pesticides}
      - {code: other, zh: 其他, en: Other}

fields:
  - {key: title, title: {zh: 物品, en: Goods}, type: text, sensitivity: team, max: 60, required: true}
  - {key: type, title: {zh: 类别, en: Kind}, type: code, table: goods_type, required: true}
  - {key: seller, title: {zh: 经营单位, en: Seller}, type: ref, from: [site], sensitivity: team, max: 100, required: true,
      fills: {village: village, place: place}}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org}
  - {key: place, title: {zh: 存放地点, en: Stored at}, type: text, sensitivity: team, max: 120}
  - {key: stock, title: {zh: 库存, en: Stock}, type: int, min: 0, max: 99999999}
  - {key: unit, title: {zh: 计量单位, en: Unit}, type: text, sensitivity: team, max: 12}
  - {key: licence, title: {zh: 许可证号, en: Licence}, type: text, sensitivity: team, max: 60}
  - {key: inspected_on, title: {zh: 上次检查日期, en: Last inspected on}, type: date}
  - {key: next_on, title: {zh: 下次检查日期, en: Next inspection}, type: date, future: true}

profiles:
  - id: look
    title: {zh: 定期核对, en: Look again}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 90d, warn: 90%, yellow: 100%, red: +30d}
clocks:
  - {id: look, title: {zh: 核对, en: Look again}, profile: look, until: next_on}

states:
  - {id: active, title: {zh: 在用, en: In use}, tone: good}
  - {id: closed, title: {zh: 停用, en: Closed}, closed: true, tone: neutral}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}

steps:
  - id: add
    title: {zh: 新增, en: Add}
    effect: create
    to: active
    roles: [duty_officer, leader, station_officer, village_cadre, grid_member]
    start: [look]
  - id: import
    title: {zh: 导入, en: Import}
    effect: create
    to: active
    roles: [duty_officer, leader, technician, box]
    start: [look]
  - id: amend
    title: {zh: 修改, en: Change}
    effect: amend
    from: [active]
    roles: [duty_officer, leader, station_officer, village_cadre, grid_member]
    stop: [look]
    start: [look]
    note: optional
  - id: confirm
    title: {zh: 登记检查, en: Enter an inspection}
    fields: [{key: inspected_on, required: true}, {key: stock}, {key: next_on, required: true}]
    effect: move
    from: [active]
    roles: [duty_officer, leader, station_officer, village_cadre, grid_member]
    stop: [look]
    start: [look]
    note: optional
  - id: close
    title: {zh: 停用, en: Close}
    effect: move
    from: [active]
    to: closed
    roles: [duty_officer, leader, station_officer, village_cadre, grid_member]
    stop: [look]
    note: optional
  - id: reopen
    title: {zh: 恢复使用, en: Use again}
    effect: move
    from: [closed]
    to: active
    roles: [duty_officer, leader, station_officer, village_cadre, grid_member]
    start: [look]
    note: optional

generic:
  version: 2
  steps: [note, attach, merge_into, merge_from, unmerge_from, unmerge_child, adopt, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [station_officer, village_cadre, grid_member]
    all: [duty_officer, leader, station_officer, village_cadre, grid_member]

columns: [title, type, seller, stock, unit, inspected_on, next_on]
heading: [type]
search:
  type: type
  text: [title, seller, place, licence]
