import { expect, it } from 'vitest'
import { cells, height, width } from './cells'

const at = (east: number, north: number) => ({ lng: 120_400_000 + east, lat: 29_790_000 + north })

it('keeps north up and east right', () => {
  const [middle, north, east] = cells([at(0, 0), at(0, 9000), at(9000, 0)])
  expect(north.y).toBeLessThan(middle.y)
  expect(east.x).toBeGreaterThan(middle.x)
})

it.each([[[at(0, 0)]], [[at(0, 0), at(0, 0), at(5000, 0)]], [[at(0, 0), at(10, 0), at(20, 0), at(90_000, 0)]]])(
  'gives every place a cell of its own in the picture: %j',
  (places) => {
    const all = cells(places)
    expect(new Set(all.map((c) => c.path).filter(Boolean)).size).toBe(places.length)
    expect(all.every((c) => c.x > 0 && c.x < width && c.y > 0 && c.y < height)).toBe(true)
  },
)
