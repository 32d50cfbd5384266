import { expect, test } from 'vitest'
import { asStored, formOf, inWords, meanings, preview, settingsOf, variablesOf } from './presets'

test('placeholders are shown in words and stored as the box knows them', () => {
  const stored = '{"mobile":"{to}","sms":{"content":"{text}"},"x":"{other}"}'
  expect(inWords(stored)).toBe('{"mobile":"{手机号}","sms":{"content":"{内容}"},"x":"{other}"}')
  expect(asStored(inWords(stored))).toBe(stored)
})

test('the variables of a pasted template get proposals, and keep what was chosen', () => {
  const text = '${address}${x}，电话${tel}，${address}'
  const variables = variablesOf(text, meanings, [{ name: 'tel', means: 'time' }, { name: 'gone', means: 'reason' }])
  expect(variables).toEqual([{ name: 'address', means: 'village' }, { name: 'x', means: '' }, { name: 'tel', means: 'time' }])
  expect(preview({ code: '', text, variables })).toBe('某某村${x}，电话21:30，某某村')
})

test('settings of an earlier release open as providers, each with the shared account', () => {
  const sms = { address: 'smtps://m', template: '{to}@m' }
  const saved = settingsOf(formOf({ sms, voice: { address: 'https://v' }, user: 'box', from: 'a@b', success: 'OK', replies: true }))
  expect(saved).toMatchObject({
    sms: { provider: { preset: 'mail', ...sms, account: 'box', from: 'a@b' } },
    voice: { provider: { preset: 'post', address: 'https://v', account: 'box', success: 'OK' } },
    group: undefined,
    replies: true,
  })
})
