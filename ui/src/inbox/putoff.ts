import { api } from '../shared/api'
import { useWorkbench } from '../shared/stores/workbench'
import type { InboxRow } from './rows'

/** Puts rows off until a day, or brings them back without one. The inbox is read again either way, since a refusal means news. */
export async function putOff(rows: InboxRow[], until?: string) {
  try {
    await api.put('/inbox/put-off', { body: { rows: rows.map(({ key, stamp }) => ({ key, stamp })), until } })
  } finally {
    await useWorkbench().load()
  }
}
