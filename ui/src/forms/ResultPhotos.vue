<script setup lang="ts">
// The photos of a result. It takes whatever is pasted or dropped anywhere in its dialog, and hands on text that no field took.
import { onBeforeUnmount, onMounted, ref, shallowReactive } from 'vue'
import { sentence, upload } from '../shared/api'
import { readPasted } from '../shared/pasted'
import { after } from '../shared/photos'
import FilePick from './FilePick.vue'
import { t } from './words'

interface Photo { file: File; preview: string; percent?: number; attached?: boolean }

const props = defineProps<{ record: string }>()
const emit = defineEmits<{ text: [string] }>()
const most = 9
const root = ref<HTMLElement>()
const photos = shallowReactive<Photo[]>([])
const problem = ref('')

function add(files: File[]) {
  const room = most - photos.length
  problem.value = files.length > room ? t('photos.most', { n: most }) : ''
  photos.push(...files.slice(0, room).map((file) => shallowReactive({ file, preview: URL.createObjectURL(file) })))
}
function remove(photo: Photo) {
  photos.splice(photos.indexOf(photo), 1)
  URL.revokeObjectURL(photo.preview)
  problem.value = ''
}

function receive(e: ClipboardEvent | DragEvent) {
  if (![...document.querySelectorAll('dialog[open]')].pop()?.contains(root.value!)) return
  const dropped = 'dataTransfer' in e
  const { text, files, unread } = readPasted(dropped ? e.dataTransfer : e.clipboardData)
  const inField = e.target instanceof Element && e.target.matches('textarea, input[type=text]')
  if (!inField || !text || (dropped && files.length)) e.preventDefault()
  if (text && !inField && !(dropped && files.length)) emit('text', text) // The text of a dropped file is its path.
  if (files.length) add(files)
  if (unread) problem.value = t('photos.unread', { n: unread })
}
const listening = new AbortController()
onMounted(() => {
  const { signal } = listening
  document.addEventListener('paste', receive, { signal })
  document.addEventListener('drop', receive, { signal })
  document.addEventListener('dragover', (e) => e.preventDefault(), { signal })
})
onBeforeUnmount(() => {
  listening.abort()
  for (const photo of photos) URL.revokeObjectURL(photo.preview)
})

/** Attaches the photos that are still missing. It gives false if one failed, or if the form was closed meanwhile. */
async function attach(): Promise<boolean> {
  problem.value = ''
  for (let photo; !listening.signal.aborted && (photo = photos.find((p) => !p.attached));) {
    const [sending, { file }] = [photo, photo]
    sending.percent = 0
    try {
      await upload(props.record, new File([file], after + file.name, { type: file.type }), '', (percent) => { sending.percent = percent })
      sending.attached = true
    } catch (e) {
      problem.value = t('photos.failed', { n: photos.indexOf(sending) + 1, why: sentence(e) })
      root.value?.scrollIntoView({ block: 'nearest' })
      return false
    } finally {
      sending.percent = undefined
    }
  }
  return !listening.signal.aborted
}
defineExpose({ attach })
</script>

<template>
  <div ref="root" class="result-photos" role="group" :aria-label="t('photos.title')">
    <div class="row tray">
      <span v-for="(photo, i) in photos" :key="photo.preview" class="photo">
        <img :src="photo.preview" :alt="photo.file.name">
        <span v-if="photo.attached" class="state">✓ {{ t('photos.attached') }}</span>
        <progress v-else-if="photo.percent !== undefined" class="state" :value="photo.percent" max="100" :aria-label="photo.file.name" />
        <button v-else type="button" :aria-label="t('photos.remove', { n: i + 1 })" @click="remove(photo)">✕</button>
      </span>
      <span class="grow soft small">{{ t('photos.how') }}</span>
      <FilePick multiple accept="image/*" :text="t('photos.pick')" @pick="add" />
    </div>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </div>
</template>

<style scoped>
.tray { min-height: 82px; padding: 8px 12px; border: 1px dashed var(--edge); border-radius: var(--radius); }
.photo { position: relative; width: 80px; height: 64px; overflow: hidden; border-radius: 4px; background: var(--inset); font-size: 12px; }
img { width: 100%; height: 100%; object-fit: cover; }
.state { position: absolute; bottom: 0; left: 0; width: 100%; background: var(--green-pale); text-align: center; }
button { position: absolute; top: 0; right: 0; width: 24px; height: 24px; border: 0; background: #222; color: #fff; cursor: pointer; }
.error { margin-top: 6px; }
</style>
