// Pictures and films are made small on the phone, for a thin line and the box's disk. That also
// leaves out where and with what they were taken.
import type { Attachment } from './outbox'
import { t } from './words'

const tries = [{ edge: 1600, quality: 0.75 }, { edge: 1280, quality: 0.65 }]
const longestEdge = 8000 // pixels; some phones refuse a longer canvas
const smallPicture = 400_000 // bytes
const smallFilm = 4_000_000
const longestFilm = 60 // seconds
const largest = 64 * 2 ** 20 // that the box takes

/** shrink gives what it cannot read as it is. */
export async function shrink(file: File, name: string): Promise<Attachment> {
  const address = URL.createObjectURL(file)
  try {
    const small = file.type.startsWith('image/') ? await picture(address)
      : file.type.startsWith('video/') ? await film(file, address) : null
    const blob = small ?? file
    if (!blob.size || blob.size > largest) throw new Error(t(blob.size ? 'tooLarge' : 'emptyFile', { name: file.name }))
    const type = blob.type.split(';')[0] || 'application/octet-stream'
    return { name: small ? `${name}.${type.split('/')[1].replace('jpeg', 'jpg')}` : `${name}-${file.name}`, type,
      bytes: await bytesOf(blob) }
  } finally {
    URL.revokeObjectURL(address)
  }
}
const bytesOf = async (blob: Blob) => new Uint8Array(await new Response(blob).arrayBuffer())

function canvasFor(width: number, height: number, edge: number) {
  const scale = Math.min(1, edge / Math.max(width, height))
  const even = (n: number) => Math.max(2, 2 * Math.round((n * scale) / 2)) // as encoders of films want
  const canvas = Object.assign(document.createElement('canvas'), { width: even(width), height: even(height) })
  const pen = canvas.getContext('2d')!
  pen.fillStyle = '#fff'
  pen.fillRect(0, 0, canvas.width, canvas.height)
  return { canvas, draw: (source: CanvasImageSource) => pen.drawImage(source, 0, 0, canvas.width, canvas.height) }
}
const loaded = (media: HTMLImageElement | HTMLVideoElement, event: string, address: string) => new Promise<boolean>((done) => {
  media.addEventListener(event, () => done(true))
  media.onerror = () => done(false)
  media.src = address
})

/** longEdge lets a long screenshot keep as many pixels as a square picture, so that its text stays readable. */
export function longEdge(width: number, height: number, edge: number): number {
  const ratio = Math.max(width, height) / Math.min(width, height)
  return ratio > 2 ? Math.min(longestEdge, Math.round(edge * Math.sqrt(ratio))) : edge
}

async function picture(address: string): Promise<Blob | null> {
  const image = new Image() // which stands upright by itself
  if (!(await loaded(image, 'load', address))) return null
  let blob: Blob | null = null
  for (const { edge, quality } of tries) {
    const { canvas, draw } = canvasFor(image.naturalWidth, image.naturalHeight, longEdge(image.naturalWidth, image.naturalHeight, edge))
    draw(image)
    blob = await new Promise((done) => canvas.toBlob(done, 'image/jpeg', quality))
    if (blob && blob.size <= smallPicture) break
  }
  return blob
}

/** hasPictures: a phone that is too busy may record sound alone, and then the film goes as it is. */
async function hasPictures(made: Blob): Promise<boolean> {
  const [video, address] = [document.createElement('video'), URL.createObjectURL(made)]
  const plays = await loaded(video, 'loadedmetadata', address)
  URL.revokeObjectURL(address)
  return plays && video.videoWidth > 0
}

/** film plays it and records that, which takes as long as the film: browsers have no other way in common. */
async function film(file: File, address: string): Promise<Blob | null> {
  const video = Object.assign(document.createElement('video'), { playsInline: true })
  if (file.size <= smallFilm || !('MediaRecorder' in window) || !(await loaded(video, 'loadedmetadata', address))) return null
  if (Number.isFinite(video.duration) && video.duration > longestFilm) throw new Error(t('tooLong', { n: longestFilm }))
  const { canvas, draw } = canvasFor(video.videoWidth, video.videoHeight, 854)
  const sound = new AudioContext()
  const heard = sound.createMediaStreamDestination()
  sound.createMediaElementSource(video).connect(heard)
  const frames = window.setInterval(() => draw(video), 50)
  try {
    const stream = new MediaStream([...canvas.captureStream().getTracks(), ...heard.stream.getTracks()])
    const recorder = new MediaRecorder(stream, { videoBitsPerSecond: 700_000 })
    const recorded = new Promise<Blob>((done) => { recorder.ondataavailable = (e) => done(e.data) })
    await video.play()
    draw(video)
    recorder.start()
    await new Promise((done) => { video.onpause = video.onerror = done }) // at its end, or when the phone is put away
    recorder.stop()
    const blob = await recorded
    return video.ended && blob.size < file.size && (await hasPictures(blob))
      ? new Blob([blob], { type: /mp4/.test(blob.type) ? 'video/mp4' : 'video/webm' }) : null
  } catch {
    return null // this browser plays or records nothing by itself
  } finally {
    clearInterval(frames)
    void sound.close()
  }
}
