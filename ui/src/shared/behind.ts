// Every figure opens its matters, in the one dialog that its page has.
import { inject, provide, type InjectionKey } from 'vue'
import { chosen } from './place'
import type { components } from './schema'

export type Schemas = components['schemas']
export type Value = Schemas['FigureValue']
export type Behind = Pick<Value, 'title' | 'rows'>

const key: InjectionKey<(b: Behind) => void> = Symbol()

export const onBehind = (open: (b: Behind) => void) => provide(key, open)
/** provideBehind is what the dialog of a page shows. */
export function provideBehind(page: string) {
  const behind = chosen<Behind | null>(`${page}/behind`, null)
  onBehind((b) => { behind.value = b })
  return behind
}
export const useBehind = () => inject(key)!
