// Counts the work that a page has begun and will finish by itself: requests, debounces, lazy parts, drafts and the outbox.
// Browser tests wait until `window.pendingWork()` is empty. Polling and the pauses before a retry never end, so they do not count.
import { defineAsyncComponent, type AsyncComponentLoader, type Component } from 'vue'

const open = new Set<{ name: string }>()

/** Names the work that is still pending. */
export const pendingWork = () => [...open].map((work) => work.name)
Object.assign(globalThis, { pendingWork })

/** Counts some work as pending until the returned function is called. */
export function beginWork(name: string): () => void {
  const work = { name }
  open.add(work)
  return () => void open.delete(work)
}

/** Counts a promise as pending until it settles. */
export const tracked = <T>(name: string, work: Promise<T>): Promise<T> => work.finally(beginWork(name))

/** Defines a component that is loaded when it is first drawn. */
export const lazy = <T extends Component>(load: AsyncComponentLoader<T>) => defineAsyncComponent<T>(() => tracked('component', load()))

/** A timer that is pending until its action has finished. Starting it again replaces an action that still waits. */
export class Delay {
  private stop?: () => void

  constructor(private readonly name: string) {}

  get waiting() {
    return !!this.stop
  }
  start(ms: number, action: () => unknown) {
    this.cancel()
    const end = beginWork(this.name)
    const timer = window.setTimeout(async () => {
      this.stop = undefined
      try {
        await action()
      } finally {
        end()
      }
    }, ms)
    this.stop = () => {
      clearTimeout(timer)
      end()
    }
  }
  cancel() {
    this.stop?.()
    this.stop = undefined
  }
}
