import { expect, test } from 'vitest'
import { ref } from 'vue'
import { useAnswer } from './outward'

test('the text follows its source until it is edited, and may be emptied', () => {
  const note = ref('a photo')
  const { text } = useAnswer({ title: '', hint: '', text: 'Please bring ', from: 'note' }, () => note.value)
  note.value = 'two photos'
  expect(text.value).toBe('Please bring two photos')
  text.value = ''
  note.value = 'for colleagues'
  expect(text.value).toBe('')
})

test('a step without readers sends no text', () => {
  expect(useAnswer(undefined, () => 'for colleagues').text.value).toBeUndefined()
})
