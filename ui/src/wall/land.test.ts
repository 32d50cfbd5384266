import { describe, expect, it } from 'vitest'
import { short } from './labels'
import { landOf, type Site } from './land'
import { classOf, scaleOf } from './palette'
import { tiled } from './tiles'

/** villages are n places from west to east, of which the first have a position. */
const villages = (n: number, placed: number): Site[] =>
  Array.from({ length: n }, (_, i) => ({ code: `${i}`, lng: i < placed ? 120e6 + i * 1e4 : 0, lat: i < placed ? 29e6 : 0 }))
const outline = (code: string, corners: number[][]) =>
  ({ properties: { code }, geometry: { coordinates: [[corners.map(([x, y]) => [120 + x / 100, 29 + y / 100])]] } })

describe('the land', () => {
  it('is not drawn without positions, or with few', () => {
    expect([villages(24, 0), villages(24, 12), villages(4, 4)].map((all) => landOf(all, null, false))).toEqual(Array(3).fill(undefined))
  })
  it('has places where they are, without borders, and none whose position is unknown', () => {
    const { areas, at } = landOf(villages(24, 20), null, false)!
    expect(areas.map((a) => [a.code, a.path, a.middle])).toEqual(villages(20, 20).map((v) => [v.code, '', at(v.lng, v.lat)]))
    expect((areas[1].middle[0] - areas[0].middle[0]) * at.shrink).toBeCloseTo(0.974, 2) // km in a hundredth of a degree
  })
  it('draws an outline beside the positions of the others', () => {
    const land = landOf(villages(3, 2), { features: [outline('1', [[0, 0], [1, 0], [1, 1]])] }, false)!
    expect([land.sort, ...land.areas.map((a) => [a.code, !!a.path])]).toEqual(['outlines', ['0', false], ['1', true]])
  })
  it('writes the name of an outline inside it, not in its bay', () => {
    const bay = outline('0', [[0, 0], [9, 0], [9, 9], [6, 9], [6, 1], [1, 1], [1, 9], [0, 9]])
    const land = landOf(villages(1, 1), { features: [bay] }, false)!
    expect(land.areas[0].middle[0]).toBeCloseTo(land.at(120.075e6, 29e6)[0])
  })
})

it('lays tiles out in reading order, inside the room and clear of its bezels', () => {
  const bezels = [{ x: 600, y: 0, half: { x: 8, y: 1080 } }, { x: 0, y: 250, half: { x: 1920, y: 8 } }]
  for (let n = 1; n <= 60; n++) {
    const { tiles } = tiled(n, { width: 1000, height: 600, taken: bezels }, { width: 100, height: 70 })
    expect(tiles).toHaveLength(n)
    for (const [i, { left, top, width, height }] of tiles.entries()) {
      const clear = (from: number, length: number, bezel: number, end: number) =>
        from >= 0 && from + length < end + 0.01 && (from + length < bezel - 7.99 || from > bezel + 7.99)
      expect(clear(left, width, 600, 1000) && clear(top, height, 250, 600), `${i} of ${n}`).toBe(true)
      const last = tiles[i - 1]
      if (last) expect(top === last.top ? left - last.left - last.width : top - last.top - last.height).toBeGreaterThan(-0.01)
    }
  }
})

it('shortens the names of places', () => {
  expect(['枫源村', '天竺社区', '暨阳街道', '新村'].map(short)).toEqual(['枫源', '天竺', '暨阳', '新村'])
})

it('colours by a fixed scale, so that three matters do not glow like thirty', () => {
  expect([0, 1, 3, 8, 30].map((n) => classOf(n, scaleOf(false, false)))).toEqual([0, 1, 2, 3, 4])
  expect([3, 30, 300].map((n) => classOf(n, scaleOf(true, false)))).toEqual([1, 2, 4])
})
