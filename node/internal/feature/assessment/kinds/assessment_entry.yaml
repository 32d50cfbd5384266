# One thing that somebody says in an assessment. It never changes and is a record of its
# own, so a township pledges and objects while its line is cut.
id: assessment_entry
version: 1
level: 2
title: {zh: 考核, en: Assessment}
family: register
shared: [sent]

tables:
  - id: assessed_level
    title: {zh: 考核对象, en: Who is assessed}
    codes:
      - {code: township, zh: 乡镇（街道）, en: Townships}
      - {code: station, zh: 部门站所, en: Departments}
      - {code: village, zh: 村（社区）, en: Villages}
      - {code: grid, zh: 网格, en: Grids}

fields:
  - {key: title, title: {zh: 名称, en: Title}, type: text, sensitivity: team, max: 60, required: true}
  - {key: assessor, title: {zh: 考核单位, en: Assessed by}, type: org, required: true}
  - {key: year, title: {zh: 年度, en: Year}, type: int, min: 2000, max: 2200, required: true}
  - {key: assessed, title: {zh: 考核对象, en: Who is assessed}, type: code, table: assessed_level, required: true}
  - {key: entry, title: {zh: 内容, en: What is said}, type: text, sensitivity: secret, max: 4000, required: true}

states:
  - {id: entered, title: {zh: 已记录, en: Entered}, closed: true, tone: neutral}
  - {id: sent, title: {zh: 已发出, en: Sent}, closed: true, tone: neutral}

steps:
  - id: enter
    title: {zh: 记录, en: Enter}
    effect: create
    to: entered
    roles: [leader, county_officer, duty_officer, station_officer, justice_officer, petition_officer, village_cadre, grid_member]
  - id: send # between a county and its townships
    title: {zh: 发出, en: Send}
    effect: create
    to: sent
    roles: [leader, county_officer, duty_officer]

generic:
  version: 2
  steps: [note, restate]
  roles:
    all: [leader, county_officer]

heading: [assessed]
search: {}
