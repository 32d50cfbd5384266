// Feature slots: the places where a feature adds to a page that does not import it.
// A page finds them by file name (`features/*/NAME.slot.ts`) and draws them with FeatureSlot.
import type { Component } from 'vue'

export interface Slot<Place extends string, Context> {
  at: Place
  /** Lower numbers come first. */
  order: number
  /** The component, usually from `later`, so that it is not part of the page's first chunk. */
  view: Component
  when?: (context: Context) => unknown
  /** The component's props and listeners. */
  props?: (context: Context) => Record<string, unknown>
}

/** Collects the slots of the modules that `import.meta.glob` found, in their order. */
export const collect = <S extends { order: number }>(modules: Record<string, { slots: S[] }>): S[] =>
  Object.values(modules).flatMap((module) => module.slots).sort((a, b) => a.order - b.order)
