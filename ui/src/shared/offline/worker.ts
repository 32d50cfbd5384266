// The service worker that opens the page without a signal, and how a new release takes its place:
// when the person says so, or when the page is opened next.
import { ref, shallowRef } from 'vue'

/** opensOffline is false over plain HTTP, in apps, and under a certificate that the phone does not trust. */
export const opensOffline = ref<boolean>()
export const newer = shallowRef<ServiceWorker | null>(null)

export async function keepPage() {
  if (!('serviceWorker' in navigator) || import.meta.env.DEV) return void (opensOffline.value = false)
  const kept = await navigator.serviceWorker.register('/m.js', { scope: '/m' }).catch(() => navigator.serviceWorker.getRegistration())
  opensOffline.value = !!kept
  if (!kept) return
  const look = () => { newer.value = kept.active && kept.waiting }
  kept.onupdatefound = () => kept.installing?.addEventListener('statechange', look)
  kept.installing?.addEventListener('statechange', look)
  look()
  await kept.update().catch(() => undefined) // Without a signal the kept page stays.
}

export function takeNewer() {
  navigator.serviceWorker.oncontrollerchange = () => location.reload()
  newer.value?.postMessage('now')
}
