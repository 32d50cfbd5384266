import { createDecipheriv } from 'node:crypto'
import { expect, test } from 'vitest'
import { openBytes, openValue, sealBytes } from './cipher'

const key = '11'.repeat(32)
const stored = 'ZnFzZWFsLzJCoxOyQk81ZaAT+vL7tAxQZNQFXm0KjU6VRzWD00+UM7vL02rVXQks6vlC0V1CHzZXVLNBR7+Xz/iA'
const sample = Uint8Array.from(atob(stored), (c) => c.charCodeAt(0))

test('a stored sample with a tag opens, under its own key alone', () => {
  expect([openValue(key, sample), openValue('22'.repeat(32), sample)]).toEqual([{ title: '断电' }, undefined])
})

test('no changed or shortened sample opens', () => {
  for (let at = 0; at < sample.length; at++) {
    const changed = sample.map((byte, i) => (i === at ? byte ^ 1 : byte))
    expect([openValue(key, changed), openBytes(key, changed, true), openValue(key, sample.slice(0, at))].filter(Boolean)).toEqual([])
  }
})

test('the form without a tag is a nonce, then ChaCha20 from block 1', () => {
  const plain = Uint8Array.from({ length: 200 }, (_, i) => i)
  const closed = sealBytes(key, plain, false)
  const openssl = createDecipheriv('chacha20', new Uint8Array(32).fill(0x11), Uint8Array.of(1, 0, 0, 0, ...closed.subarray(0, 12)))
  expect([...openssl.update(closed.subarray(12))]).toEqual([...plain])
})
