// Lets a page answer a click with its frame, and draw its costly parts right after.
import { onMounted, ref, type Ref } from 'vue'
import { beginWork } from './pending'

/** Runs an action once the next frame has been painted. */
export function afterPaint(action: () => void) {
  const end = beginWork('paint')
  requestAnimationFrame(() => setTimeout(() => {
    end()
    action()
  }))
}

/** The result turns true once the component has been painted for the first time. In a hidden tab that waits until it is shown. */
export function useAfterPaint(): Ref<boolean> {
  const painted = ref(false)
  onMounted(() => afterPaint(() => { painted.value = true }))
  return painted
}
