// The cameras near the emergency on the wall. The box decides which they are, and whether this wall may see them.
import { shallowRef, watch } from 'vue'
import { api, ApiError } from '../shared/api'
import type { components } from '../shared/schema'

export const cameras = shallowRef<components['schemas']['WallCamera'][]>([])

/** followCameras keeps the list up to date for as long as scene names a matter. */
export function followCameras(scene: () => string | undefined) {
  watch(scene, (record, _, onCleanup) => {
    cameras.value = []
    if (!record) return
    const list = () => api.get('/wall/cameras', { anonymous: true, query: { record } }).then(
      ({ items }) => { if (scene() === record) cameras.value = items },
      // If the box is only away, each picture says so itself.
      (e: unknown) => { if (scene() === record && e instanceof ApiError && e.problem.status === 404) cameras.value = [] })
    void list()
    const timer = window.setInterval(list, 10_000)
    onCleanup(() => window.clearInterval(timer))
  }, { immediate: true })
}
