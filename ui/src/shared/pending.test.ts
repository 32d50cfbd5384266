import { afterEach, expect, it, vi } from 'vitest'
import { Delay, pendingWork, tracked } from './pending'

afterEach(() => { vi.useRealTimers() })

it('counts a promise until it settles, and hands on its failure', async () => {
  const failing = tracked('request', Promise.reject(new Error('refused')))
  expect(pendingWork()).toEqual(['request'])
  await expect(failing).rejects.toThrow('refused')
  expect(pendingWork()).toEqual([])
})

it('counts a delay once, until its last action has finished', async () => {
  vi.useFakeTimers()
  const [delay, replaced] = [new Delay('search'), vi.fn()]
  delay.start(100, replaced)
  delay.start(100, () => new Promise((done) => setTimeout(done, 50)))
  await vi.advanceTimersByTimeAsync(120)
  expect([delay.waiting, pendingWork()]).toEqual([false, ['search']])
  await vi.advanceTimersByTimeAsync(50)
  expect(pendingWork()).toEqual([])
  expect(replaced).not.toHaveBeenCalled()
})

it('does not count a cancelled delay', () => {
  const delay = new Delay('search')
  delay.start(100, vi.fn())
  delay.cancel()
  expect([delay.waiting, pendingWork()]).toEqual([false, []])
})
