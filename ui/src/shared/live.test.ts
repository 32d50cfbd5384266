import { describe, expect, it } from 'vitest'
import { dateTime } from './i18n'
import { backoff, now, setServerTime } from './live'

describe('time', () => {
  it('is the server\'s, whatever this PC thinks', () => {
    setServerTime(1_700_000_000_000)
    expect(Math.abs(now() - 1_700_000_000_000)).toBeLessThan(1000)
  })
  it('is a whole number, as the box requires of a time in a form', () => {
    setServerTime(1_700_000_000_000.25)
    expect(now() % 1).toBe(0)
  })
  it('is shown in UTC+8', () => expect(dateTime(Date.UTC(2026, 0, 1, 16, 5))).toBe('2026-01-02 00:05'))
  it('backs off to half a minute, with jitter', () => {
    expect(backoff(0, () => 0.5)).toBe(1000)
    expect(backoff(99, () => 0)).toBe(24_000)
    expect(backoff(99, () => 1)).toBeCloseTo(36_000)
  })
})
