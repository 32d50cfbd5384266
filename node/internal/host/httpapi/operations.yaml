# The written part of the OpenAPI document. `make api` merges it with what the routes declare, and a test checks each example
# against its schema. All names and numbers in the examples are invented.
description: >-
  The HTTP API of one township's box. A program uses an API key and the operations below /matters and /door; the guide is
  /manual/en/api. The other operations serve people who have signed in. Errors are RFC 9457 problems with a stable code.
  Texts are Chinese unless Accept-Language or the parameter lang asks for English. Times are Unix milliseconds.

operations:
  # With a key: matters.
  createMatter:
    description: >-
      Hands a new event, mediation case or petition to the township, where it waits for staff to accept it. The same request
      with the same Idempotency-Key gives the same matter. Words of danger ring at the duty desk. What reads as an accusation
      is restricted, so the key gets its id but cannot read it. Needs write_matters.
    parameters:
      Idempotency-Key: &idempotency
        description: Your own name for this request. Send the same when you repeat it, and a new one for each new request.
        example: lamp-2027-0001
    request:
      kind: event
      fields: {title: 村口路灯不亮, type: "01", content: 村口三盏路灯坏了一周, reporter_name: 张示例, reporter_phone: "13800001234"}
    response: {id: 3kTq0Zx8VbN1mWc5Hd7LrA, number: 枫事〔2027〕00012号, kind: event}
  getMatter:
    description: >-
      Returns a matter's state and codes, and its texts once they are released. A restricted matter, or one of a kind that the
      key was not given, is not found. Needs read_matters.
    parameters:
      id: &id {description: The id of the matter., example: 3kTq0Zx8VbN1mWc5Hd7LrA}
    response: &matter
      id: 3kTq0Zx8VbN1mWc5Hd7LrA
      number: 枫事〔2027〕00012号
      kind: event
      state: accepted
      state_title: 已受理
      done: false
      unit: ""
      created_at: 1799472000000
      changed_at: 1799472300000
      title: 村口路灯不亮
      content: 村口三盏路灯坏了一周
      fields: {type: "01", urgency: normal, scale: "01", reporter_name: 张**, reporter_phone: 138****1234}
  followMatters:
    description: >-
      Returns the matters that changed after a cursor. Without one it begins with the oldest, so paging through gives all of
      them. Keep the cursor and ask again. After a restore of the box, an old cursor begins with the oldest again. Needs
      read_matters.
    parameters:
      after: {description: "The cursor of the last response, or now for only what changes from now on.", example: now}
      wait: {description: Seconds to wait for a change if there is none., example: 25}
      limit: {description: Matters in one response; 50 if it is left out., example: 100}
    response: {items: [*matter], cursor: 5fGh2Jk9LmN0pQr3StUv1W.4711, more: false}
  findMatters:
    description: >-
      Finds the matters whose number or released texts have all the words. It is a POST so that no words stand in a URL, and
      needs no Idempotency-Key. The names and telephones of a matter's people find nothing. Needs read_matters.
    request: {q: 路灯, kind: event}
    response: {items: [*matter], more: false}
  addMatterNote:
    description: >-
      Adds a note under the key's name, and tells whoever works on the matter. It changes no state. Needs write_matters.
    parameters: {id: *id, Idempotency-Key: *idempotency}
    request: {text: 又有两盏不亮了}
  listMatterOrganisations:
    description: Returns the codes that the fields village and committee take. Needs read_matters.
    response: {items: [{code: "330681109290", name: 枫源村, level: village}]}

  # With a key: feeds.
  bringTickets:
    description: >-
      Takes up to 500 tickets of a hotline or petition system. Each number becomes one matter, and sending it again adds only
      what is new. A member that fits no field goes into the matter's note. Read each row's outcome, since one may be refused.
    request: {tickets: [{number: SX-1, content: 小区门口垃圾三天没有清运, name: 张示例, phone: "13800001234", due: 2027-01-15 17:00}]}
    response:
      {at: 1799472000000, new: 1, added: 0, same: 0, refused: 0,
        rows: [{row: 1, outer_number: SX-1, outcome: new, id: 3kTq0Zx8VbN1mWc5Hd7LrA, number: 枫事〔2027〕00012号}]}
  fetchOutbox:
    description: >-
      Returns the rows that wait for this system, in the columns that a leader agreed to. A row comes again, under the same id,
      until confirmOutbox has its receipt.
    response: {items: [{id: 3kTq0Zx8VbN1mWc5Hd7LrA_9f2c41d07be35a68, receipt: opaque-receipt, row: {工单编号: SX-1, 办理结果: 已清运}}]}
  confirmOutbox:
    description: Settles rows of fetchOutbox. A row with a reason in refused is shown to the duty desk, which corrects it or gives it up.
    request: {receipts: [{receipt: opaque-receipt}]}
  signal:
    description: >-
      Takes a message of a device that stands in the register of sensors. A value above a threshold, or an alarm, creates an
      event. A message with only the device is a heartbeat. A list of up to 1,000 messages is taken too.
    request: {device: SW-1, value: 12.8}
    response: {outcome: heard, taken: 1, refused: 0}
  takeWarning:
    description: >-
      Takes one official warning. An update or cancellation names the earlier message in references. A repeat, an exercise, an
      expired warning and one for another area create no event, and outcome says which it was.
    request: >-
      <alert xmlns="urn:oasis:names:tc:emergency:cap:1.2"><identifier>W-1</identifier><sender>weather.example</sender>
      <status>Actual</status><msgType>Alert</msgType><info><event>暴雨</event><headline>暴雨橙色预警</headline>
      <area><geocode><value>330681</value></geocode></area></info></alert>
    response: {outcome: new, id: 3kTq0Zx8VbN1mWc5Hd7LrA, number: 枫事〔2027〕00012号}
  tellCall:
    description: A telephone gateway says who is calling. The duty desk's screen shows the number and that caller's earlier matters.
    request: {from: "13800001234"}
  listOwnDataSets:
    description: Returns the data sets that a leader agreed to share with this system, with their columns.
    response: {items: [{id: events, title: 事件, owner: 综治中心, cycle: 实时, fields: [编号, 类别, 状态]}]}
  fetchDataSet:
    description: Returns a data set as CSV, of at most 100,000 rows. One of matters has their codes and times, and no text.
    parameters:
      set: {description: An id from listOwnDataSets., example: events}
      days: {description: Covers the matters that changed in so many days; 31 if it is left out., example: 7}
    response: "编号,类别,状态\r\n枫事〔2027〕00012号,民生服务,已受理\r\n"

  # As a person.
  signIn:
    description: >-
      Sets the session cookie. Send the response's csrf as X-CSRF-Token with every write. A person with two-step verification
      who gives no code is refused with code_required. A program should use a key instead.
    request: {username: duty, password: a long passphrase 7}
    response:
      user: {id: 7YbC2dEf4GhJ6kLm8NpQ0r, username: duty, name: 值班员}
      grants: [{role: duty_officer, role_title: 值班员, organisation: "330681109", organisation_name: 枫桥镇}]
      csrf: opaque-token
      expires_at: 1799515200000
      must_change_password: false
      break_glass: false
      locked: false
      pin: false
      box:
        {id: 1a2b3c4d, organisation: "330681109", organisation_name: 枫桥镇, version: 2027.01.09, server_time: 1799472000000,
          clock_ok: true, county: false, demo: false, setup_needed: false, line: 单机运行}
  listRecords:
    description: >-
      Returns the records that the person may see, one page at a time. Pass next as cursor until it is empty.
    parameters:
      queue: {description: "Which list, such as mine for the person's own tasks.", example: all}
      kind: {description: "Kinds, with commas between them.", example: "event,petition"}
      open: {description: Only those that are not closed., example: true}
    response:
      as_of: 4711
      next: ""
      items:
        - &row
          id: 3kTq0Zx8VbN1mWc5Hd7LrA
          number: 枫事〔2027〕00012号
          kind: event
          kind_title: 事件
          title: 村口路灯不亮
          heading: 民生服务 · 一般
          state: reported
          state_title: 待受理
          tone: active
          custodian: "330681109"
          custodian_name: 枫桥镇
          holder: "330681109"
          holder_name: 枫桥镇
          created_at: 1799472000000
          changed_at: 1799472000000
          mine: true
          unread: false
          badge: {code: saved, text: 已保存}
  createRecord:
    description: >-
      Creates a record in the person's name. The fields are those of its kind, such as EventFields; getCatalogue has every kind
      that is in force. Without step, the kind's first creating step is taken.
    parameters: {Idempotency-Key: *idempotency}
    request: {kind: event, step: report, fields: {title: 村口路灯不亮, type: "01", people/0/name: 张示例}}
    response: {<<: *row, version: opaque-version}
  getRecord:
    description: >-
      Returns as much of a record as the person may see, and audits that. fields has a Value for each key of the kind, such as
      those of EventFields. actions lists the steps that the person may take.
    parameters: {id: *id}
    response: &record
      <<: *row
      version: opaque-version
      definition_version: 9
      sight: team
      reporter: "330681109"
      reporter_name: 枫桥镇
      fields: {title: {v: 村口路灯不亮, text: 村口路灯不亮}, type: {v: "01", text: 民生服务}, people/0/name: {text: 张**, masked: true}}
      actions: [{step: accept, title: 受理, effect: move, allowed: true}]
      timeline: []
      clocks: []
      files: []
  takeStep:
    description: >-
      Takes one of the record's actions, and returns the record after it. With seen, the step is refused with 409
      changed_meanwhile if somebody has changed the record since that version.
    parameters:
      id: *id
      step: {description: The step of one of the record's actions., example: accept}
      Idempotency-Key: *idempotency
    request: {seen: opaque-version, fields: {urgency: normal}, note: 已联系供电所}
    response: {<<: *record, state: accepted, state_title: 已受理, actions: [{step: dispatch, title: 交办, effect: move, allowed: true}]}
  streamEvents:
    description: >-
      Server-sent events, whose data x-events describes. hello opens the stream, and ping comes every 15 seconds. change and
      alarm name a record that the person may see, which then has to be read. presence says who else has a record open. A
      client that sends Last-Event-ID gets what it missed, or reset if that is too much. A key uses followMatters instead.
    parameters:
      quiet: {description: "Only what calls the person, with a ping every five minutes.", example: false}
    response: "id: 4712\nevent: change\ndata: {\"n\":4712,\"id\":\"3kTq0Zx8VbN1mWc5Hd7LrA\",\"kind\":\"event\",\"new\":true}\n\n"
