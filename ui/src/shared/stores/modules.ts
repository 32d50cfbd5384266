// Which modules stand in the menus: those that hold something, and those that somebody switched on.
import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import { api } from '../api'
import type { Schemas } from '../behind'
import { pinia } from '../pinia'

const define = defineStore('modules', () => {
  const items = shallowRef<Schemas['Module'][]>([])
  /** What the box has not called unused is shown, so a failed request hides nothing. The next page asks again. */
  const shown = (id?: string) => !items.value.some((module) => module.id === id && !module.used && !module.on)
  const load = () => api.get('/modules').then((list) => { items.value = list.items }, () => undefined)
  return { items, shown, load }
})
export const useModules = () => define(pinia)
