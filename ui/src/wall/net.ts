// The wall's requests. None waits for a sign-in: nobody sits here.
import { api } from '../shared/api'
import type { components } from '../shared/schema'
import { useSession } from '../shared/stores/session'

export type Snapshot = components['schemas']['WallSnapshot']
export type Brief = components['schemas']['WallBrief']
export type Beat = components['schemas']['WallBeat']

/** layout lets a person look at one by the address, /wall?layout=meeting. */
const layout = new URLSearchParams(location.search).get('layout') as 'normal' | null
export const getSnapshot = (of: string, signal: AbortSignal) =>
  api.get('/wall/snapshot', { anonymous: true, signal, query: { of: of || undefined, layout: layout ?? undefined, room: true } })
export const getBrief = () => api.get('/wall/brief', { anonymous: true, query: { room: true } })
export const getOutlines = () => api.get('/wall/outlines', { anonymous: true }) as Promise<unknown> as Promise<object>
export async function sendBeat(body: Beat): Promise<void> {
  const store = useSession()
  store.session ??= await api.get('/session', { anonymous: true }).catch(() => null) // a display has none
  await api.post('/wall/beat', { body, anonymous: true })
}
