import { onBeforeUnmount, ref, type Ref } from 'vue'

/** useMinutes counts the minutes for which a page is open, so that one left open over the weekend has Monday's brief. */
export function useMinutes(): Ref<number> {
  const minutes = ref(0)
  const timer = setInterval(() => minutes.value++, 60_000)
  onBeforeUnmount(() => clearInterval(timer))
  return minutes
}
