import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  make: { zh: '整理成典型案例', en: 'Make a typical case of it' },
  why: { zh: '隐去姓名后供全县调解员参考', en: 'Without names, for all mediators of the county' },
  sure: { zh: '已隐去', en: 'Replaced' },
  maybe: { zh: '可能是人名或地名，已隐去；不是的话，点一下恢复', en: 'Perhaps a name or a place, replaced. Press it to bring it back.' },
  back: { zh: '恢复“{was}”', en: 'Bring back “{was}”' },
  hide: { zh: '隐去“{was}”', en: 'Replace “{was}”' },
  edit: { zh: '改文字', en: 'Edit the text' },
  next: {
    zh: '保存后由另一人（司法所或分管领导）审核，发布后全县调解员都能查到。',
    en: 'Then another person (justice office or leader) approves it, and every mediator of the county finds it.',
  },
  waits: { zh: '等待答复', en: 'No answer yet' },
  guide: { zh: '整理成统一处置意见', en: 'Make guidance of it' },
  nextGuide: { zh: '保存为通知草稿，选好发给哪些单位后发布。', en: 'It becomes a draft notice. Choose to whom it goes, then issue it.' },
  read: { zh: '已读', en: 'Read' },
  readers: { zh: '{offices} 个单位 {n} 人读过', en: 'Read by {n} people of {offices} organisations' },
  type: { zh: '纠纷类别', en: 'Dispute type' },
  choose: { zh: '选一类纠纷，比较各乡镇怎样处理', en: 'Choose a type of dispute to compare how townships settle it' },
  none: { zh: '近两年没有办结的这类案件', en: 'No such case ended within two years' },
  town: { zh: '单位', en: 'Township' },
  ended: { zh: '办结', en: 'Ended' },
  agreed: { zh: '达成协议', en: 'Agreed' },
  days: { zh: '天数（中位）', en: 'Days (median)' },
  amount: { zh: '协议金额（中位，元）', en: 'Amount (median, ¥)' },
  kept: { zh: '已履行', en: 'Kept' },
  breached: { zh: '未履行', en: 'Breached' },
  all: { zh: '全部', en: 'All' },
  opinion: { zh: '起草统一处置意见', en: 'Draft guidance' },
  opinionWhy: { zh: '把这些数字写进草稿，改好再发布', en: 'These figures go into the draft. Change it, then issue it.' },
  opinionTitle: { zh: '关于{type}的统一处置意见', en: 'Guidance on {type}' },
  opinionText: {
    zh: '近两年办结{type}{ended}件，达成协议{agreed}件，一般{days}天内办结，协议金额中位数{amount}元，未履行{breached}件。\n各地情况：{towns}\n\n处置意见：\n一、\n二、',
    en:
      '{type}: {ended} cases ended within two years, {agreed} by agreement, usually within {days} days. ' +
      'Median amount ¥{amount}; {breached} breached.\nBy township: {towns}\n\nGuidance:\n1. \n2. ',
  },
  opinionTown: { zh: '{name} {ended} 件，达成协议 {agreed} 件', en: '{name}: {ended}, {agreed} agreed' },
  save: { zh: '保存，待审核', en: 'Save for approval' },
  cancel: { zh: '取消', en: 'Cancel' },
})
