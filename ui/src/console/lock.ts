// A PC of the duty room is shared: when no hand has touched any page of this
// browser for a quarter of an hour, its session locks until its person opens
// it again. The pages stay as they are below.
import { onBeforeUnmount, onMounted } from 'vue'
import { api } from '../shared/api'
import { useSession } from '../shared/stores/session'

const idle = 15 * 60_000
const every = 2000
const place = 'hand' // when that was
const signs = ['pointerdown', 'pointermove', 'wheel', 'keydown', 'input']

export function useLock() {
  const session = useSession()
  let noted = 0
  function touch() {
    if (Date.now() - noted < every) return
    noted = Date.now()
    localStorage.setItem(place, String(noted))
  }
  let locking = false // a second request could reach the box after the person has unlocked again
  async function look() {
    const s = session.session
    if (!s || locking || session.signInNeeded || s.break_glass || Date.now() - Number(localStorage.getItem(place)) < idle) return
    const signIns = session.signIns
    locking = true
    const locked = await api.put('/session/lock', { body: { locked: true } }).finally(() => { locking = false })
    if (session.signIns !== signIns) return
    session.session = locked
    session.signInNeeded = true
  }
  const calmly = (f: Promise<void>) => void f.catch(() => undefined) // a box that is away is asked again
  let timer = 0
  onMounted(() => {
    if (!localStorage.getItem(place)) touch()
    for (const sign of signs) window.addEventListener(sign, touch, { capture: true, passive: true })
    timer = window.setInterval(() => calmly(look()), every)
  })
  onBeforeUnmount(() => {
    for (const sign of signs) window.removeEventListener(sign, touch, { capture: true })
    clearInterval(timer)
  })
}
