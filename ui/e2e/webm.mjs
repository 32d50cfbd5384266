// Writes a WebM film of an exact length. One that a browser records comes out shorter on a busy machine.

const uint = (n) => Buffer.from(n.toString(16).padStart(8, '0'), 'hex')
const ids = {
  header: '1a45dfa3', docType: '4282', segment: '18538067', info: '1549a966', timeScale: '2ad7b1', duration: '4489', tracks: '1654ae6b',
  track: 'ae', number: 'd7', type: '83', codec: '86', video: 'e0', width: 'b0', height: 'ba', cluster: '1f43b675', time: 'e7', block: 'a3',
}
function element(name, ...parts) {
  const body = Buffer.concat(parts.map((part) => (typeof part === 'number' ? uint(part) : Buffer.from(part))))
  return Buffer.concat([Buffer.from(ids[name], 'hex'), uint(0x10000000 + body.length), body])
}

/** Has the page encode one picture. A lossy WebP holds a VP8 key frame. */
async function keyFrame(page, size) {
  const webp = Buffer.from(await page.evaluate((size) => {
    const canvas = Object.assign(document.createElement('canvas'), size)
    Object.assign(canvas.getContext('2d'), { fillStyle: '#5af' }).fillRect(0, 0, size.width, size.height)
    return canvas.toDataURL('image/webp', 0.5).split(',')[1]
  }, size), 'base64')
  const at = webp.indexOf('VP8 ') + 8
  return webp.subarray(at, at + webp.readUInt32LE(at - 4))
}

/** Returns a film with one frame a second. */
export async function webm(page, { width, height, seconds }) {
  const block = element('block', [0x81, 0, 0, 0x80], await keyFrame(page, { width, height })) // Track 1, no offset, a key frame.
  const duration = Buffer.alloc(8)
  duration.writeDoubleBE(1000 * seconds)
  const video = element('video', element('width', width), element('height', height))
  return Buffer.concat([element('header', element('docType', 'webm')), element('segment',
    element('info', element('timeScale', 1_000_000), element('duration', duration)),
    element('tracks', element('track', element('number', 1), element('type', 1), element('codec', 'V_VP8'), video)),
    ...Array.from({ length: seconds }, (_, n) => element('cluster', element('time', 1000 * n), block)),
  )])
}
