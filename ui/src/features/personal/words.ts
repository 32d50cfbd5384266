import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  review: { zh: '查找并审核', en: 'Find and review' },
  see: {
    zh: '下面是要交给本人的内容，他人已涂黑。自动涂黑会漏掉个别姓名，请逐段看过；不宜提供的段落点“隐去”。',
    en: 'This is what the person gets, with others blacked out. Some names are missed, so read it all and strike what must not leave.',
  },
  correct: {
    zh: '先由承办人在要改的记录里更正，已办结、已归档的也可以。这里只记下结果。',
    en: 'Have each wrong record corrected on its own page first, also a closed or archived one. Here you record the outcome.',
  },
  erase: {
    zh: '选“删除”即由您提请清除整件记录，另一人同意并等待七日后执行。',
    en: 'Choosing Erase asks, in your name, for the whole record to be erased. A second person agrees, and seven days pass.',
  },
  none: { zh: '没有找到有关记录。', en: 'No record has this person.' },
  more: { zh: '记录太多，只列出最可能有关的 300 件，答复书会写明。', en: 'Only the likeliest 300 records are listed. The answer says so.' },
  number: { zh: '证件号或电话相符', en: 'ID card or telephone matches' },
  name: { zh: '只有姓名或电话相符，可能是别人', en: 'Only the name or the telephone matches. It may be somebody else.' },
  mention: { zh: '正文或附件里提到', en: 'Mentioned in a text or an attachment' },
  linked: {
    zh: '没有写明本人，但与本人的记录是同一件事，可能是别人反映的',
    en: 'It does not name the person, but is the same complaint as one of their records. Somebody else may have reported it.',
  },
  restricted: { zh: '限制知悉：先想清楚答复会不会危及他人', en: 'Restricted: consider whether the answer endangers somebody' },
  give: { zh: '提供', en: 'Give' },
  withhold: { zh: '不提供', en: 'Withhold' },
  corrected: { zh: '已更正', en: 'Corrected' },
  unchanged: { zh: '不更正', en: 'Not corrected' },
  remove: { zh: '删除', en: 'Erase' },
  keep: { zh: '不删除', en: 'Keep' },
  omit: { zh: '与申请无关，不列出', en: 'Unrelated, leave out' },
  changed: { zh: '申请之后已更正：{fields}', en: 'Corrected since the request: {fields}' },
  reason: { zh: '理由（写进答复书）', en: 'Reason, as the answer gives it' },
  restore: { zh: '不是人名', en: 'Not a name' },
  onPC: { zh: '请在电脑上打开这件申请，逐件审核。', en: 'Open the request on a PC and review each record there.' },
  strike: { zh: '隐去', en: 'Strike' },
  words: { zh: '另需涂黑的字词，用空格分开', en: 'Further words to black out, separated by spaces' },
  undecided: { zh: '还有 {n} 件没有选定或没写理由', en: '{n} {n|record lacks|records lack} a choice or a reason' },
  approve: { zh: '审核通过', en: 'Approve' },
  again: { zh: '重新查找', en: 'Search again' },
  answer: { zh: '打印答复书', en: 'Print the answer' },
})
