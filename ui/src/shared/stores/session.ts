// Who is signed in here. When a session ends, requests wait in line until
// somebody has signed in again over what is being done.
import { defineStore } from 'pinia'
import { computed, ref } from 'vue'
import { pinia } from '../pinia'
import type { Session } from '../types'

const define = defineStore('session', () => {
  const session = ref<Session | null>(null)
  /** signInNeeded shows the sign-in panel over whatever is being done. */
  const signInNeeded = ref(false)
  /** signIns counts sign-ins and unlocks, so that an answer from before the last one can be told apart. */
  const signIns = ref(0)
  /** unsent is set while a write waits for the sign-in. */
  const unsent = ref(false)
  let waiting: (() => void)[] = []

  const roles = computed(() => session.value?.grants.map((g) => g.role) ?? [])
  /** onShift: the roster lends this person the duty officer's role. */
  const onShift = computed(() => !!session.value?.grants.some((g) => g.shift))
  /** acts is has, without a role that serves only to read. */
  const acts = (...any: string[]) => !!session.value?.grants.some((g) => any.includes(g.role) && !g.read_only)
  const has = (...any: string[]) => any.some((r) => roles.value.includes(r))
  const isAdmin = computed(() => has('system_admin', 'security_admin', 'audit_admin'))
  /** onlyAdmin has no workbench and reads no matter. A sole administrator may also work the desk. */
  const onlyAdmin = computed(() => isAdmin.value && !has('duty_officer'))
  const soleAdmin = computed(() => has('system_admin') && has('security_admin'))
  const runsDesk = computed(() => has('duty_officer', 'leader'))
  /** owns is has, without the role that a shift lends. The box asks for it on imports, other systems, the portal and settings. */
  const owns = (...any: string[]) => !!session.value?.grants.some((g) => any.includes(g.role) && !g.shift)
  const ownsDesk = computed(() => owns('duty_officer', 'leader'))

  function signedIn(s: Session) {
    session.value = s
    signInNeeded.value = false
    unsent.value = false
    signIns.value++
    const go = waiting
    waiting = []
    go.forEach((f) => f())
  }
  /** askAgain resolves when somebody has signed in again. */
  function askAgain(toWrite = false): Promise<void> {
    unsent.value ||= toWrite
    signInNeeded.value = true
    return new Promise((r) => waiting.push(r))
  }
  return {
    session, signInNeeded, signIns, unsent, roles, has, acts, owns, onShift,
    isAdmin, onlyAdmin, soleAdmin, runsDesk, ownsDesk, signedIn, askAgain,
  }
})
export const useSession = () => define(pinia)
