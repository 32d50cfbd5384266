import { expect, it, vi } from 'vitest'
import { api } from '../api'
import { ring } from '../live'
import { useBell } from './bell'

vi.mock('../api', () => ({ api: { get: vi.fn() } }))
vi.mock('../i18n', () => ({ t: (key: string) => key }))
vi.mock('../live', () => ({ ring: vi.fn(async () => true), serverNow: { value: 0 } }))
vi.mock('./session', () => ({ useSession: () => ({ runsDesk: true }) }))

it('gives a burst one sound, which goes on until the last alarm is acknowledged', async () => {
  vi.useFakeTimers()
  vi.stubGlobal('document', { addEventListener() {} })
  vi.stubGlobal('window', globalThis)
  for (const [raised, sounds] of [[1, 1], [2, 1], [3, 1], [1, 2], [0, 2], [0, 2], [0, 2], [0, 2], [1, 3]]) {
    const items = Array.from({ length: raised }, (_, i) => ({ id: `a${i}`, level: 1, state: 'raised', reason: 'danger' }))
    vi.mocked(api.get).mockResolvedValue({ items, raised } as never)
    await useBell().loadAlarms()
    await vi.advanceTimersByTimeAsync(3000)
    expect(ring).toHaveBeenCalledTimes(sounds)
  }
})
