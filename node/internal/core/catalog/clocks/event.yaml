# Deadlines of events: the values of a township centre, to be adapted by
# each county. Rows are urgencies; "online" is what people are promised who
# report there (3 h reply, 48 h handling).
profiles:
  - id: event_accept
    title: {zh: 受理时限, en: Acceptance}
    source: 县级运行规则（默认值）
    rules:
      emergency: {limit: 5m, warn: 60%, yellow: 80%, red: 100%}
      urgent: {limit: 30m, warn: 60%, yellow: 80%, red: 100%}
      online: {limit: 3h, warn: 60%, yellow: 80%, red: 100%}
      low: {limit: 1wd, warn: 60%, yellow: 100%, red: +1wd}
      default: {limit: 4h, warn: 60%, yellow: 100%, red: +2wd}
  - id: event_handle
    title: {zh: 办理时限, en: Handling}
    source: 县级运行规则（默认值）
    rules:
      emergency: {limit: 2h, warn: 60%, yellow: 80%, red: 100%}
      urgent: {limit: 24h, warn: 60%, yellow: 80%, red: 100%}
      online: {limit: 48h, warn: 60%, yellow: 80%, red: 100%}
      low: {limit: 15wd, warn: 60%, yellow: 100%, red: +2wd}
      default: {limit: 5wd, warn: 60%, yellow: 100%, red: +2wd}
  - id: event_feedback
    title: {zh: 首次反馈, en: First feedback}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 30m, warn: 60%, yellow: 80%, red: 100%}
  - id: event_closing
    title: {zh: 评价期满自动办结, en: Closes when nobody objects}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 7d, warn: 60%, yellow: 90%, red: 100%}
  - id: event_verify
    title: {zh: 核实时限, en: Verification}
    source: 县级运行规则（默认值）
    rules:
      emergency: {limit: 24h, warn: 60%, yellow: 100%, red: +1wd}
      urgent: {limit: 1wd, warn: 60%, yellow: 100%, red: +1wd}
      low: {limit: 3wd, warn: 60%, yellow: 100%, red: +2wd}
      default: {limit: 2wd, warn: 60%, yellow: 100%, red: +2wd}
