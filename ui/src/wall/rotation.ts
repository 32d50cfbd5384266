// The pages follow one another. They stand still while an alarm waits and a
// minute after it, and while somebody uses keys or mouse.
import { computed, onBeforeUnmount, onMounted, ref } from 'vue'

const calm = 60_000 // ms without alarm or touch before pages turn again
const keys: Record<string, number> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 }

export interface Turn { at: number; since: number; heldAt: number }
/** turned says which page stands at a time (ms of a steady clock): the next
 *  once the present one stood for its seconds and nothing held it. */
export function turned(t: Turn, now: number, o: { held: boolean; seconds: number; count: number }): Turn {
  if (o.held) return { ...t, heldAt: now }
  if (o.count <= 1 || now - t.heldAt < calm || now - t.since < o.seconds * 1000) return t
  return { ...t, at: (t.at + 1) % o.count, since: now }
}

export function useRotation(o: () => { held: boolean; seconds: number; count: number }) {
  const state = ref<Turn>({ at: 0, since: performance.now(), heldAt: -calm })
  const touch = () => { state.value.heldAt = performance.now() }
  /** go shows another page at once; it stays for a while. */
  function go(at: number) {
    const { count } = o()
    state.value = { at: (at + count) % Math.max(1, count), since: performance.now(), heldAt: performance.now() }
  }
  /** restart shows the first page for its full time. */
  const restart = () => { state.value = { ...state.value, at: 0, since: performance.now() } }
  const press = (e: KeyboardEvent) => { if (keys[e.key]) go(state.value.at + keys[e.key]) }
  let timer = 0
  onMounted(() => {
    timer = window.setInterval(() => { state.value = turned(state.value, performance.now(), o()) }, 1000)
    window.addEventListener('keydown', press)
    window.addEventListener('pointerdown', touch)
  })
  onBeforeUnmount(() => {
    clearInterval(timer)
    window.removeEventListener('keydown', press)
    window.removeEventListener('pointerdown', touch)
  })
  return { at: computed(() => state.value.at % Math.max(1, o().count)), go, restart }
}

/** useLinger stays true for a while after something ended. */
export function useLinger(holds: () => boolean, ms = calm) {
  const last = ref(-ms)
  const tick = ref(performance.now())
  const timer = window.setInterval(() => {
    tick.value = performance.now()
    if (holds()) last.value = tick.value
  }, 1000)
  onBeforeUnmount(() => clearInterval(timer))
  return computed(() => holds() || tick.value - last.value < ms)
}
