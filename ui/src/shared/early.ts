// What the workbench's side column shows is asked for together with the inbox, so that it stands in the first
// picture and pushes nothing down after. Nobody waits for it, and each part asks again by itself.
import { api, type Answer } from './api'
import { useContacts } from './contacts'
import { useSession } from './stores/session'

const paths = ['/duty/summary'] as const
type Path = (typeof paths)[number]
const asked = new Map<Path, { answer?: unknown }>()

export function askEarly() {
  void useContacts().load()
  for (const path of useSession().runsDesk ? paths : []) {
    const slot: { answer?: unknown } = {}
    asked.set(path, slot)
    api.get(path).then((answer) => { slot.answer = answer }, () => undefined) // the part's own request tells of a failure
  }
}

/** early gives an answer that has come by now, once. */
export function early<P extends Path>(path: P): Answer<P, 'get'> | null {
  const answer = asked.get(path)?.answer as Answer<P, 'get'> | undefined
  asked.delete(path)
  return answer ?? null
}
