// Seals bytes under a key that is written in hex. The cipher is bundled, because browsers lend their own
// to no page that comes without TLS, as most of a township's do. Both formats are stored, and must stay readable:
//
//   tagged:   8 bytes of mark, 24 of nonce, XChaCha20-Poly1305 with the mark as associated data
//   untagged: 12 bytes of nonce, ChaCha20 from block 1. Only a row that is stored in it is written in it again.
import { chacha20, xchacha20poly1305 } from '@noble/ciphers/chacha.js'
import { concatBytes, hexToBytes, randomBytes } from '@noble/ciphers/utils.js'

const mark = Uint8Array.from('fqseal/2', (letter) => letter.charCodeAt(0))
const taggedNonce = 24
const untaggedNonce = 12

const stream = (key: string, nonce: Uint8Array, data: Uint8Array) => chacha20(hexToBytes(key), nonce, data, undefined, 1)

/** Tells the formats apart. An untagged nonce is random, and begins with the mark once in 2^64 times. */
export const isTagged = (closed: Uint8Array) => mark.every((byte, i) => closed[i] === byte)

export function sealBytes(key: string, plain: Uint8Array, tagged = true): Uint8Array {
  const nonce = randomBytes(tagged ? taggedNonce : untaggedNonce)
  if (!tagged) return concatBytes(nonce, stream(key, nonce, plain))
  return concatBytes(mark, nonce, xchacha20poly1305(hexToBytes(key), nonce, mark).encrypt(plain))
}

/** Returns nothing if tagged bytes were changed or sealed under another key. Untagged bytes cannot show that. */
export function openBytes(key: string, closed: Uint8Array, tagged: boolean): Uint8Array | undefined {
  const body = mark.length + taggedNonce
  try {
    if (!tagged) return stream(key, closed.subarray(0, untaggedNonce), closed.subarray(untaggedNonce))
    const cipher = xchacha20poly1305(hexToBytes(key), closed.subarray(mark.length, body), closed.subarray(0, mark.length))
    return cipher.decrypt(closed.subarray(body))
  } catch {
    return undefined
  }
}

export const sealValue = (key: string, value: unknown, tagged = true) =>
  sealBytes(key, new TextEncoder().encode(JSON.stringify(value)), tagged)

/** Opens either format, and returns nothing of what another key sealed. */
export function openValue<T>(key: string, closed: Uint8Array): T | undefined {
  const plain = openBytes(key, closed, isTagged(closed))
  try {
    return plain && JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(plain)) as T
  } catch {
    return undefined
  }
}
