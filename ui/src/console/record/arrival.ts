// The cards beside a matter load one by one, and each would push down the buttons of those below it. So they appear together.
import { onBeforeUnmount, ref, watch } from 'vue'
import { Delay, pendingWork } from '../../shared/pending'

const pause = 30 // ms
const longest = 1500 // ms; one slow card must not hide the others

/** Is true from the drawing of a matter until its parts and their requests have arrived. */
export function useArrival(id: () => string | undefined) {
  const arriving = ref(false)
  const delay = new Delay('cards')
  function look(until: number) {
    arriving.value = performance.now() < until && pendingWork().some((name) => name === 'request' || name === 'component')
    if (arriving.value) delay.start(pause, () => look(until))
  }
  watch(id, () => {
    arriving.value = true
    delay.start(pause, () => look(performance.now() + longest))
  })
  onBeforeUnmount(() => delay.cancel())
  return arriving
}
