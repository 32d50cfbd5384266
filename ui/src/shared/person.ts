// All pages of a browser belong to who is signed in. When that person signs
// out, or another signs in, each begins anew and leaves nothing behind.
import { api, ApiError } from './api'
import { handIn } from './drafts'
import { t } from './i18n'
import { useSession } from './stores/session'
import type { Session } from './types'

const place = 'person' // whose browser it is, and since when: so the other pages hear of it
/** keptDatabase has what a phone keeps of its person. Their outbox lies apart, sealed, and stays. */
export const keptDatabase = 'kept'
/** glimpsePlace has the top of their first page. */
export const glimpsePlace = 'glimpse'
const ownerOf = (noted: string | null) => (noted ?? '').split(' ')[0]

/** beginAnew opens the first page, as if there had been none before. */
export const beginAnew = () => location.replace(location.pathname.startsWith('/m') ? '/m' : '/app')

/** abandonPage begins anew, and first says so if that drops a write which waited for the sign-in. */
export function abandonPage(): void {
  if (useSession().unsent) alert(t('sign.unsent'))
  beginAnew()
}

/** mayKeepPage reports whether a new session may see all that the page has loaded: it is the same person, and they have lost no role. */
export function mayKeepPage(next: Session): boolean {
  const before = useSession().session
  if (!before) return true
  return before.user.id === next.user.id &&
    before.grants.every((had) => next.grants.some((has) => has.role === had.role && has.organisation === had.organisation))
}

/** beforeForgetting lets go of what is kept, so that nothing of the next person is written where it is being deleted. */
export const beforeForgetting: (() => void)[] = []
const forgetLocal = () => ['position:share', glimpsePlace].forEach((key) => localStorage.removeItem(key))
function forget() {
  for (const letGo of beforeForgetting) letGo()
  sessionStorage.clear()
  forgetLocal()
  globalThis.indexedDB?.deleteDatabase(keptDatabase)
}
export const isOwner = (person: string) => ownerOf(localStorage.getItem(place)) === person

/** ownerNote says who signed in or that somebody signed out, and when. */
export const ownerNote = () => localStorage.getItem(place) ?? ''
const timeOf = (noted: string) => Number(noted.split(' ')[1] ?? 0)
/** Each note is later than the last, also where the clock was set back. */
const noteOwner = (person: string) => localStorage.setItem(place, `${person} ${Math.max(Date.now(), timeOf(ownerNote()) + 1)}`)

/** restoreOwner puts back a copy of the note if that is the later one. A browser that is killed loses its last writes to localStorage. */
export function restoreOwner(copy = ''): void {
  if (timeOf(copy) <= timeOf(ownerNote())) return
  if (!isOwner(ownerOf(copy))) forgetLocal()
  localStorage.setItem(place, copy)
}

/** belongsTo notes who signed in. */
export function belongsTo(person: string) {
  if (!isOwner(person)) forget()
  noteOwner(person)
}

/** signOut ends the session; what was typed goes to the box first. What it
 *  does not take stays here, sealed. */
export async function signOut() {
  await handIn().catch(() => undefined)
  await api.del('/session', { anonymous: true }).catch((e: unknown) => {
    if (!(e instanceof ApiError) || e.problem.status !== 401) throw e // else it has ended already
  })
  forget()
  noteOwner('')
  beginAnew()
}

/** followPerson keeps a page to its person, until the returned function is
 *  called. Who signs in anew at another page has done so here. */
export function followPerson(): () => void {
  const session = useSession()
  async function heard(e: StorageEvent) {
    const mine = session.session?.user.id
    if (e.key !== place || !mine) return
    if (ownerOf(e.newValue) === mine) {
      const next = await api.get('/session', { anonymous: true })
      return mayKeepPage(next) ? session.signedIn(next) : abandonPage()
    }
    forget()
    beginAnew()
  }
  const listen = (e: StorageEvent) => void heard(e).catch(() => undefined) // a box that is away is asked again
  window.addEventListener('storage', listen)
  return () => window.removeEventListener('storage', listen)
}
