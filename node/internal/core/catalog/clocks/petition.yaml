# 《信访工作条例》(2022).
profiles:
  - id: petition_register
    title: {zh: 登记和转送交办, en: Register and transfer}
    source: 《信访工作条例》第22条
    rules:
      default: {limit: 15d, warn: 60%, yellow: 80%, red: 100%}
  - id: petition_object
    title: {zh: 提出异议, en: Objection to a transfer}
    source: 《信访工作条例》第23条
    rules:
      default: {limit: 5wd, warn: 60%, yellow: 80%, red: 100%}
  - id: petition_inform
    title: {zh: 受理告知, en: Notice of acceptance}
    source: 《信访工作条例》第23条
    rules:
      default: {limit: 15d, warn: 60%, yellow: 80%, red: 100%}
  - id: petition_handle
    title: {zh: 办理期限, en: Handling}
    source: 《信访工作条例》第34条
    rules:
      default: {limit: 60d, warn: 70%, yellow: 90%, red: 100%}
  - id: petition_review
    title: {zh: 复查复核, en: Review}
    source: 《信访工作条例》第35、36条
    rules:
      default: {limit: 30d, warn: 70%, yellow: 90%, red: 100%}
  - id: petition_ask_review
    title: {zh: 申请复查复核, en: Time to ask for a review}
    source: 《信访工作条例》第35、36条
    since: [served_on] # 自收到书面答复之日起
    rules:
      default: {limit: 30d, warn: 70%, yellow: 90%, red: 100%}
