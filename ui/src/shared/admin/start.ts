// Whether an administrator's day begins on the start page.
import { api } from '../api'
import type { Who } from '../features'

/** A box needs its villages first, and a separate security administrator has to add its people. */
export async function mustStart(who: Who): Promise<boolean> {
  const needed = who.has('system_admin') ? 'divisions' : 'people'
  if (!who.has('system_admin', 'security_admin')) return false
  return (await api.get('/checklist')).items.some((item) => item.id === needed && !item.done)
}
