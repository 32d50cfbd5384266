// What earlier matters say of the person whose telephone stands in the call form.
import { api } from './api'
import type { Schemas } from './behind'

export type Caller = Partial<Record<'village' | 'reporter_name', string>>

/** Returns a function that reads a known caller. A name is a masked value, so it is revealed, once, and only if it is wanted. */
export function callerReader() {
  const names = new Map<string, Promise<string | undefined>>()
  return async (known: Schemas['KnownCaller'] | undefined, wantsName: boolean): Promise<Caller> => {
    const id = (wantsName && known?.named_in) || ''
    if (id && !names.has(id)) {
      const asked = api.post('/records/{id}/reveal', { path: { id }, body: { path: 'reporter_name', reason: 'verify' } })
      names.set(id, asked.then((name) => name.value, () => undefined)) // Without the right, the officer asks the caller.
    }
    return { village: known?.village, reporter_name: await names.get(id) }
  }
}

/** The input of a field, if the cursor is in it. */
export const focused = (path: string) =>
  (document.activeElement?.id === `f-${path}` ? document.activeElement as HTMLInputElement : undefined)
