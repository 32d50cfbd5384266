// For pages that serve console and phone alike.
import { ref, type Ref } from 'vue'
import { useSession } from './stores/session'

export const onPhone = location.pathname.startsWith('/m')
/** href leads to a page, or with r/… to a matter. */
export const href = (path: string) => (onPhone ? `#${path}` : `/app/${path}`)

const choices = new Map<string, Ref<unknown>>()
/** chosen is what a person chose on a page: it still stands when they come back from a matter. */
export function chosen<T>(name: string, first: T): Ref<T> {
  const key = `${useSession().session?.user.id}/${name}`
  if (!choices.has(key)) choices.set(key, ref(first))
  return choices.get(key) as Ref<T>
}
