# 调阅申请: a mediator asks another township for the file behind a digest. It belongs to the asker's township and is
# copied to the owner's. It is also the log of the loan. Only the archive's own routes show and change it.
id: file_request
version: 1
level: 3
title: {zh: 调阅申请, en: Request for a file}
family: register

fields:
  - {key: title, title: {zh: 用途, en: Purpose}, type: text, sensitivity: team, required: true, max: 200}
  - {key: reader, title: {zh: 调阅人, en: Reader}, type: text, sensitivity: team, required: true, max: 80}
  - {key: account, title: {zh: 调阅人账号, en: Account of the reader}, type: account, required: true}
  - {key: office, title: {zh: 调阅人单位, en: Office of the reader}, type: org, required: true}
  - {key: owner, title: {zh: 卷宗所属单位, en: Owner of the file}, type: org, required: true}

states:
  - {id: kept, title: {zh: 已登记, en: Entered}, closed: true, tone: neutral}

steps:
  - {id: ask, title: {zh: 申请调阅, en: Ask for the file}, effect: create, to: kept, roles: [box]}
  - {id: send, title: {zh: 送达, en: Send}, effect: copy, from: ["*"], roles: [box]}
  - id: lend
    title: {zh: 同意调阅, en: Lend the file}
    effect: note
    from: ["*"]
    roles: [box]
    inputs:
      - {key: decider, title: {zh: 审批人, en: Decided by}, type: text, sensitivity: team, max: 80, required: true}
      - {key: copy, title: {zh: 卷宗副本, en: Copy of the file}, type: text, sensitivity: team, max: 40, required: true}
      - {key: contents, title: {zh: 副本正文, en: Text of the copy}, type: text, sensitivity: team, max: 80, required: true}
    note: optional
  - id: refuse
    title: {zh: 不同意调阅, en: Refuse}
    effect: note
    from: ["*"]
    roles: [box]
    inputs:
      - {key: decider, title: {zh: 审批人, en: Decided by}, type: text, sensitivity: team, max: 80, required: true}
    note: required
  - {id: look, title: {zh: 查看卷宗, en: Read the file}, effect: note, from: ["*"], roles: [box],
      inputs: [{key: who, title: {zh: 调阅人, en: Reader}, type: account, required: true}]}
  - {id: noted, title: {zh: 已知悉, en: Took note}, effect: note, from: ["*"], roles: [box],
      inputs: [{key: who, title: {zh: 调阅人, en: Reader}, type: account, required: true}]}

generic:
  version: 2
  steps: [restate]

heading: []
search: {}
