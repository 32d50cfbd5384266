import { dictionary } from '../../shared/i18n'

export const t = dictionary({
  messageFor: { zh: '发给{unit}的消息', en: 'Message for {unit}' },
  copyMessage: { zh: '复制消息', en: 'Copy message' },
  changeMessage: { zh: '修改消息内容', en: 'Change the message' },
  copied: { zh: '已复制，请粘贴到微信或浙政钉', en: 'Copied. Paste it into the chat' },
  notCopied: { zh: '没有复制成功。文字已选中，请按 Ctrl+C', en: 'It was not copied. The text is selected: press Ctrl+C' },
  notNoted: { zh: '已复制，但没有记入办理经过：{why}', en: 'Copied, but not noted in the history: {why}' },
  copiedAt: { zh: '{time} 复制过', en: 'Copied at {time}' },
  texted: { zh: '短信：{state}', en: 'Text message: {state}' },
})
