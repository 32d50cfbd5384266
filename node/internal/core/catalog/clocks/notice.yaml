profiles:
  - id: notice_read
    title: {zh: 阅知时限, en: Time to read}
    source: 县级运行规则（默认值）
    rules:
      emergency: {limit: 30m, warn: 60%, yellow: 80%, red: 100%}
      urgent: {limit: 4h, warn: 60%, yellow: 80%, red: 100%}
      default: {limit: 2wd, warn: 60%, yellow: 100%, red: +1wd}
  - id: notice_answer
    title: {zh: 反馈期限, en: Answer}
    source: 通知载明的期限
    rules:
      default: {limit: 5wd, warn: 60%, yellow: 100%, red: +1wd}
  - id: shift_hand_over
    title: {zh: 接班时限, en: Taking over}
    source: 值班制度（默认值）
    rules:
      default: {limit: 30m, warn: 60%, yellow: 100%, red: +30m}
