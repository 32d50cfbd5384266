# 卷宗副本: the copy of a file that a township lends to one reader. Its attachments hold the text and the scans.
# The reader's box gets the keys of the copy and never those of the case. It is erased with the case.
id: file_copy
version: 1
level: 3
title: {zh: 卷宗副本, en: Copy of a file}
family: register
readers: [justice_officer, leader]

fields:
  - {key: title, title: {zh: 案号, en: Case number}, type: text, sensitivity: team, required: true, max: 120}

states:
  - {id: lent, title: {zh: 已借出, en: Lent}, closed: true, tone: neutral}

steps:
  - {id: make, title: {zh: 制作副本, en: Make the copy}, effect: create, to: lent, roles: [box]}
  - {id: send, title: {zh: 送达, en: Send}, effect: copy, from: ["*"], roles: [box]}
  - {id: attach, title: {zh: 添加附件, en: Attach}, effect: attach, from: ["*"], roles: [box]}

generic:
  version: 2
  steps: [restate, erase]
  roles:
    lead: [leader, justice_officer]

heading: []
search: {}
