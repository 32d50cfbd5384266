# 社会组织和志愿队伍: who helps, with how many people, whom to call.
id: association
version: 2
level: 3
title: {zh: 社会组织和志愿队伍, en: Associations and volunteers}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer, county_officer]
shared: [active]
unique: [title]

tables:
  - id: association_type
    title: {zh: 类别, en: Kind}
    codes:
      - {code: peace, zh: 平安志愿者协会, en: Peace volunteers}
      - {code: mediation, zh: 调解志愿者组织, en: Mediation volunteers}
      - {code: rescue, zh: 应急救援队伍, en: Rescue volunteers}
      - {code: charity, zh: 公益慈善组织, en: Charity}
      - {code: trade, zh: 行业协会商会, en: Trade association}
      - {code: culture, zh: 文体组织, en: Culture and sports}
      - {code: other, zh: 其他, en: Other}

fields:
  - {key: title, title: {zh: 名称, en: Name}, type: text, sensitivity: team, max: 80, required: true}
  - {key: type, title: {zh: 类别, en: Kind}, type: code, table: association_type, required: true}
  - {key: credit, title: {zh: 统一社会信用代码, en: Credit code}, type: text, sensitivity: team, max: 18}
  - {key: contact, title: {zh: 负责人, en: In charge}, type: text, sensitivity: identity, mask: name, max: 40}
  - {key: phone, title: {zh: 联系电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20, required: true}
  - {key: members, title: {zh: 成员人数, en: Members}, type: int, min: 0, max: 100000}
  - {key: ready, title: {zh: 可随时出动人数, en: Ready at once}, type: int, min: 0, max: 100000}
  - {key: can, title: {zh: 能做什么, en: What they can do}, type: text, sensitivity: team, max: 300, lines: 2}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org}
  - {key: remark, title: {zh: 备注, en: Remark}, type: text, sensitivity: team, max: 500, lines: 3}

states:
  - {id: active, title: {zh: 在用, en: In use}, tone: good}
  - {id: closed, title: {zh: 停用, en: Closed}, closed: true, tone: neutral}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}

profiles:
  - id: look
    title: {zh: 定期核对, en: Look again}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 180d, warn: 90%, yellow: 100%, red: +30d}
clocks:
  - {id: look, title: {zh: 核对, en: Look again}, profile: look}

steps:
  - id: add
    title: {zh: 新增, en: Add}
    effect: create
    to: active
    roles: [duty_officer, leader, station_officer]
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
    roles: [duty_officer, leader, station_officer]
    stop: [look]
    start: [look]
    note: optional
  - id: confirm
    title: {zh: 仍然属实, en: Still right}
    effect: move
    from: [active]
    roles: [duty_officer, leader, station_officer]
    stop: [look]
    start: [look]
    note: optional
  - id: close
    title: {zh: 停用, en: Close}
    effect: move
    from: [active]
    to: closed
    roles: [duty_officer, leader, station_officer]
    stop: [look]
    note: optional
  - id: reopen
    title: {zh: 恢复使用, en: Use again}
    effect: move
    from: [closed]
    to: active
    roles: [duty_officer, leader, station_officer]
    start: [look]
    note: optional

generic:
  version: 2
  steps: [note, attach, merge_into, merge_from, unmerge_from, unmerge_child, adopt, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [station_officer]
    all: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]

columns: [title, type, ready, contact, phone, village]
heading: [type]
search:
  type: type
  text: [title, can, credit, remark]
  names: [contact]
  hashes: [phone]
