import { beforeEach, expect, test, vi } from 'vitest'
import { nextTick, ref, shallowRef } from 'vue'
import type { Kind } from '../types'
import type { Values } from './form'
import { useCallWording } from './wording'

const requests = vi.hoisted(() => [] as { title?: string; resolve: (answer: unknown) => void; reject: (e: Error) => void }[])
vi.mock('../api', () => ({
  api: {
    post: (_: string, { body }: { body: { fields: { title?: string } } }) =>
      new Promise((resolve, reject) => requests.push({ title: body.fields.title, resolve, reject })),
  },
}))
vi.mock('./kinds', () => ({ dispatchStep: () => ({ id: 'dispatch' }) }))
beforeEach(() => { requests.length = 0 })

const idle = () => new Promise((resume) => setTimeout(resume))
async function answer(text: string, steps = ['dispatch']) {
  requests.at(-1)!.resolve({ text, steps, hint: '' })
  await idle()
}
async function form(title: string) {
  const values = ref<Values>({ title })
  const wording = useCallWording({ kind: shallowRef({ id: 'event' } as Kind), values }, ref())
  await answer(title)
  async function type(text: string) {
    values.value = { title: text }
    await nextTick()
  }
  return { wording, type }
}

test('one request is on its way at a time, and the last is for the form as it stands', async () => {
  const { wording, type } = await form('a')
  for (const text of ['ab', 'abc', 'abcd']) await type(text)
  await answer('ab')
  await answer('abcd')
  expect(requests.map((r) => r.title)).toEqual(['a', 'ab', 'abcd'])
  expect(wording.said('unit').wording).toBe('abcd')
})

test('a key that overtakes the proposal goes on with the words just typed', async () => {
  const { wording, type } = await form('The lamp')
  await type('The lamp is out')
  const unseen = wording.look()()
  await answer('The lamp is out')
  expect([await unseen, wording.said('unit').wording]).toEqual([false, 'The lamp is out'])
})

test('a key that overtakes the proposal waits if the box has changed the words', async () => {
  const { wording, type } = await form('The lamp')
  await type('The lamp, says Zhao')
  const unseen = wording.look()()
  await answer('The lamp, says the reporter')
  expect(await unseen).toBe(true)
  expect(await wording.look()()).toBe(false)
})

test('without an answer no earlier proposal goes', async () => {
  const { wording, type } = await form('The lamp')
  await type('The road')
  const unseen = wording.look()()
  requests.at(-1)!.reject(new Error('no signal'))
  expect([await unseen, wording.failed.value, wording.said('unit').wording]).toEqual([false, true, undefined])
})

test('a matter that units read as it is takes no wording', async () => {
  const { wording, type } = await form('A crack')
  wording.text.value = 'edited'
  await type('A crack in the dam')
  await answer('', [])
  expect(wording.said('unit')).toEqual({})
})
