# 简报: what the director adds to the brief of a period. The figures are no fields, because the box counts them whenever it is asked.
#unscreened: It comments on a period that is over.
id: brief
version: 1
level: 5
title: {zh: 简报点评, en: Remarks on a brief}
family: duty

fields:
  - {key: from, title: {zh: 起始日期, en: First day}, type: date, required: true}
  - {key: to, title: {zh: 截止日期, en: Last day}, type: date, required: true, future: true}
  - {key: remarks, title: {zh: 点评和下一步工作, en: Remarks and next steps}, type: text, sensitivity: team, max: 2000, lines: 5}

states:
  - {id: filed, title: {zh: 已记录, en: On record}, closed: true, tone: neutral}

steps:
  - id: begin
    title: {zh: 生成, en: Begin}
    effect: create
    to: filed
    roles: [box]
  - id: write
    title: {zh: 写点评, en: Write remarks}
    effect: amend
    from: [filed]
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    fields: [{key: remarks}]

generic:
  version: 2
  steps: [adopt, restate, erase]
  roles:
    desk: [duty_officer, county_officer]
    lead: [leader]
    hands: []
    all: [duty_officer, leader, county_officer]

heading: [from, to]
search:
  text: [remarks]
