// The links of the demo's start page end in `#demo=NAME:PASSWORD`. A demo's page then signs in through the ordinary route;
// the page of a real box ignores the login. `&q=WORDS` searches.
import { api } from './api'
import { belongsTo } from './person'

/** Takes the link out of the address at once. */
export async function followDemoLink(): Promise<void> {
  const link = new URLSearchParams(location.hash.slice(1))
  const [, username, password] = /^([^:]+):(.+)$/.exec(link.get('demo') ?? '') ?? []
  if (!username) return
  const [address, words] = [new URL(location.href), link.get('q')]
  address.hash = ''
  if (words) address.searchParams.set('q', words) // The list seals them. They are in no request's address.
  history.replaceState(history.state, '', address.href)
  try {
    if (!(await api.get('/box', { anonymous: true })).demo) return
    belongsTo((await api.post('/session', { body: { username, password }, anonymous: true })).user.id)
  } catch {
    // The page opens as without the link: it asks for a login, or says that the box is away.
  }
}
