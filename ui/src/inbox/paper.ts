// The inbox on paper. A restricted matter stands there by its number, type and deadline alone.
import type { Column } from '../kit/table'
import { dateTime } from '../shared/i18n'
import { useReference } from '../shared/stores/reference'
import { dueOf, nameOf, type InboxGroup, type InboxRow } from './rows'
import { t } from './words'

export function paperColumns(groups: InboxGroup[]): Column<InboxRow>[] {
  const open = (text: (row: InboxRow) => string | undefined) => (row: InboxRow) => (row.record?.restricted ? '' : text(row))
  const name = (row: InboxRow) => (row.record?.restricted ? row.record.type_text || row.record.kind_title : nameOf(row))
  return [
    { id: 'group', title: t('inbox.group'), text: (row) => groups.find((g) => g.id === row.group)?.title },
    { id: 'title', title: t('inbox.matter'), text: (row) => `${row.record?.number ?? row.tag ?? ''} ${name(row)}` },
    { id: 'village', title: t('inbox.village'), text: open((row) => useReference().orgName(row.village || row.record?.village || '')) },
    { id: 'holder', title: t('inbox.holder'), text: open((row) => row.record?.unit_name ?? row.record?.holder_name) },
    { id: 'progress', title: t('inbox.progress'), text: open((row) => row.progress || row.record?.state_title) },
    { id: 'due', title: t('inbox.due'), text: (row) => (dueOf(row) ? dateTime(dueOf(row)) : '') },
  ]
}
