// The browser of a duty desk serves one person after the other. What a page
// leaves in it is sealed under the key that the box gives to its person, so
// that nobody else reads it there, not even on the disk.
import { openValue, sealValue } from './cipher'
import { useSession } from './stores/session'

/** sealed closes a value. While the session is locked nothing can be. */
export function sealed(value: unknown): Uint8Array {
  const { session } = useSession()
  if (!session?.seal) throw new Error('no key to seal with')
  return sealValue(session.seal, value)
}
/** opened gives what this person sealed, and nothing of anybody else's. */
export function opened<T>(closed: unknown): T | undefined {
  const own = useSession().session?.seal
  return own && closed instanceof Uint8Array ? openValue<T>(own, closed) : undefined
}
