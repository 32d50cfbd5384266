import { expect, test } from 'vitest'
import type { RecordView } from '../shared/types'
import { filesOfRound, lastAnswer } from './answered'

/** A step with a ! was undone. Each entry's op is its position. */
const history = (...steps: string[]) => ({
  timeline: steps.map((step, i) => ({ op: `${i}`, step: step.replace('!', ''), undone: step.endsWith('!') })),
  files: steps.flatMap((step, i) => (step === 'attach' ? [{ op: `${i}` }] : [])),
}) as RecordView

test('only the photos since the last redo stand beside a result', () => {
  const first = ['register', 'attach', 'dispatch', 'attach', 'resolve']
  expect(filesOfRound(history(...first, 'reopen', 'resolve', 'attach'))).toEqual([{ op: '7' }])
  expect(filesOfRound(history(...first, 'reopen!'))).toEqual([{ op: '3' }])
  expect(filesOfRound(history('record', 'attach'))).toEqual([{ op: '1' }])
})

test('a return is past once the matter was dispatched again', () => {
  expect(lastAnswer(history('dispatch', 'return'), 'return')?.op).toBe('1')
  expect(lastAnswer(history('dispatch', 'return', 'dispatch'), 'return')).toBeUndefined()
})
