// Tickets that come from a system as a file, and what waits to go back to it.
import { computed, type WatchSource } from 'vue'
import { api, download } from '../../shared/api'
import { useResource, useTask } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { t } from './words'

type Schemas = components['schemas']

export const ticketFiles = '.csv,.txt,.xlsx'

export const summary = (b: Schemas['TicketBatch']) => t('batch', { new: b.new, added: b.added, same: b.same, refused: b.refused })

/** The outbox of a system. `decide` and `workbook` resolve to true if they succeeded; otherwise `problem` says why not. */
export function useOutbox(id: string, tick: WatchSource) {
  const path = { id }
  const { data, problem: unread, load } = useResource(() => api.get('/systems/{id}/outbox', { path }), [tick])
  const { busy, problem, run } = useTask()
  const change = (request: () => Promise<unknown>) => run(async () => {
    await request()
    await load()
    return true
  })
  const decide = (what: Schemas['OutboxDecision']['do'], matter?: string) =>
    change(() => api.post('/systems/{id}/outbox', { path, body: { do: what, matter } }))
  const workbook = () => change(() => download(`/systems/${id}/outbox/file`))
  return { data, busy, problem: computed(() => problem.value || unread.value), load, decide, workbook }
}
