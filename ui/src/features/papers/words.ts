import { dictionary } from '../../shared/i18n'

export type Key = Parameters<typeof t>[0]
export const t = dictionary({
  'record.docx': { zh: '可用 WPS、Word 打开修改，带页码', en: 'Opens in any office program, with page numbers' },
  'record.dossier': { zh: '卷宗', en: 'Dossier' },
  'record.complete': { zh: '材料齐全', en: 'Complete' },
  'record.incomplete': { zh: '材料不齐', en: 'Incomplete' },
  'record.void': { zh: '作废', en: 'Void' },
  'record.filed': { zh: '已归入', en: 'Filed' },
  'record.lacking': { zh: '缺', en: 'Missing' },
  'record.make': { zh: '制作', en: 'Make' },
  'record.makeMore': { zh: '再添一份', en: 'Add one' },
  'record.printBlank': { zh: '打印空白表', en: 'Print the blank form' },
  'record.revise': { zh: '修改后重新归入', en: 'Revise and file again' },
  'record.correct': { zh: '另出一份更正（这一份留在卷内）', en: 'Issue a correction (this one stays in the dossier)' },
  'record.scanned': { zh: '扫描件 {n}', en: '{n} scanned' },
})
