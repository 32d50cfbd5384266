import { expect, it } from 'vitest'
import { longEdge } from './shrink'

it('shrinks a photo by its long side', () => expect(longEdge(4000, 3000, 1600)).toBe(1600))
it('leaves a long screenshot wide enough to read', () => expect((1080 * longEdge(1080, 9000, 1600)) / 9000).toBeGreaterThan(500))
