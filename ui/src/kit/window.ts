// Windowed rendering: of a long table with rows of equal height, only those near the screen are drawn.
import { computed, nextTick, onBeforeUnmount, onMounted, ref, watch, type Ref } from 'vue'

/** Up to this many rows are all drawn, so that the browser's own search finds them. */
const drawnWhole = 100
const margin = 10
/** The window moves by this many rows at a time, so that most scroll events draw nothing. */
const stride = 12

/** The rows to draw when the first row starts `top` pixels below the top of a screen of that height. */
export function windowOf(count: number, rowHeight: number, top: number, screen: number): [from: number, to: number] {
  if (count <= drawnWhole) return [0, count]
  const size = Math.ceil(screen / rowHeight) + 2 * margin + stride
  const first = Math.floor(-top / rowHeight / stride) * stride - margin
  const from = Math.max(0, Math.min(first, count - size))
  return [from, Math.min(count, from + size)]
}

/** Follows whatever scrolls the table: the window, a page's column or a dialog. */
export function useWindow(table: Ref<HTMLTableElement | undefined>, count: () => number, enabled: () => boolean) {
  const rowHeight = ref(35)
  const from = ref(0)
  const to = ref(0)
  function place() {
    const body = table.value?.tBodies[0]
    const drawn = body?.querySelector('tr:not(.gap)')?.getBoundingClientRect().height
    if (drawn && Math.abs(drawn - rowHeight.value) > 0.1) rowHeight.value = drawn
    const range = windowOf(count(), rowHeight.value, body?.getBoundingClientRect().top ?? 0, window.innerHeight)
    from.value = range[0]
    to.value = range[1]
  }
  const follow = () => { if (enabled()) place() }
  watch([count, enabled], () => {
    follow()
    void nextTick(follow)
  }, { immediate: true })
  onMounted(() => {
    window.addEventListener('scroll', follow, { capture: true, passive: true })
    window.addEventListener('resize', follow)
  })
  onBeforeUnmount(() => {
    window.removeEventListener('scroll', follow, { capture: true })
    window.removeEventListener('resize', follow)
  })
  return { from, to, above: computed(() => from.value * rowHeight.value), below: computed(() => (count() - to.value) * rowHeight.value) }
}
