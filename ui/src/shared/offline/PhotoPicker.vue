<script setup lang="ts">
// The pictures that go with a report, a visit or a step.
import { onBeforeUnmount, ref, shallowRef, watch } from 'vue'
import { sentence } from '../api'
import { dateTime } from '../i18n'
import { boxTime } from './kept'
import type { Attachment } from './outbox'
import { shrink } from './shrink'
import { t } from './words'

/** `about` tells several pickers of one page apart. */
const props = defineProps<{ prefix?: string; label?: string; about?: string }>()
const files = defineModel<Attachment[]>({ required: true })
const most = 9
const busy = ref(0)
const problem = ref('')
let work: Promise<unknown> = Promise.resolve()

// A picture that is still being shrunk ends with its page. Their number outlasts it, so that the person is told.
const unfinished = `shrinking/${location.hash}/${props.about ?? ''}`
const lost = ref(Number(sessionStorage.getItem(unfinished)))
sessionStorage.removeItem(unfinished)
watch(busy, (n) => (n ? sessionStorage.setItem(unfinished, String(n)) : sessionStorage.removeItem(unfinished)), { flush: 'sync' })

/** take shrinks one after the other: a phone has memory for one. */
function take(list: File[]) {
  const room = most - files.value.length - busy.value
  problem.value = list.length > room ? t('mostPhotos', { n: most }) : ''
  for (const file of list.slice(0, Math.max(0, room))) {
    busy.value++
    lost.value = 0
    work = work.then(async () => {
      const name = `${props.prefix ?? ''}${dateTime(boxTime()).replace(/\D/g, '')}-${files.value.length + 1}`
      const small = await shrink(file, name)
      files.value = [...files.value, small]
    }).catch((e: unknown) => { problem.value = sentence(e) }).finally(() => busy.value--)
  }
}
function picked(e: Event) {
  const input = e.target as HTMLInputElement
  take(Array.from(input.files ?? []))
  input.value = ''
}
const addresses = shallowRef<string[]>([])
const release = () => addresses.value.forEach((a) => URL.revokeObjectURL(a))
watch(files, (list) => {
  release()
  addresses.value = list.map((f) => (f.type === 'image/jpeg' ? URL.createObjectURL(new Blob([f.bytes as BlobPart], { type: f.type })) : ''))
}, { immediate: true })
onBeforeUnmount(release)
/** ready waits for what is being shrunk; false where some of it failed, which the person has yet to see. */
async function ready() {
  const seen = problem.value
  await work
  return problem.value === seen
}
defineExpose({ take, ready })
</script>

<template>
  <div class="photos">
    <span v-for="(f, i) in files" :key="f.name" class="one">
      <img v-if="addresses[i]" :src="addresses[i]" :alt="f.name">
      <b v-else>{{ f.type.startsWith('video/') ? '▶' : '▤' }}</b>
      <button type="button" :aria-label="t('removePhoto', { n: i + 1 })" @click="files = files.filter((x) => x !== f)">×</button>
    </span>
    <span v-for="n in busy" :key="n" class="one soft small" role="status">{{ t('shrinking') }}</span>
    <template v-if="files.length + busy < most">
      <label class="one add">
        <b>＋</b>{{ label ?? t('photo') }}<input class="sr" type="file" accept="image/*" capture="environment" @change="picked">
      </label>
      <label class="one add">
        <b>▤</b>{{ t('album') }}<input class="sr" type="file" accept="image/*,video/*,application/pdf" multiple @change="picked">
      </label>
    </template>
  </div>
  <p v-if="lost" class="error" role="alert">{{ t('photosLost', { n: lost }) }}</p>
  <p v-if="problem" class="error" role="alert">{{ problem }}</p>
</template>

<style scoped>
.photos { display: grid; grid-template-columns: repeat(auto-fill, minmax(5rem, 1fr)); gap: 8px; }
.one {
  position: relative; display: grid; place-content: center; height: 5.6rem; overflow: hidden; border-radius: 8px;
  background: var(--inset); text-align: center;
}
.one b { font-size: 1.5rem; line-height: 1.2; }
.add { border: 2px dashed var(--edge); color: var(--brand); }
.add:focus-within { outline: 3px solid var(--focus); }
img { position: absolute; width: 100%; height: 100%; object-fit: cover; }
button {
  position: absolute; top: 0; right: 0; width: 44px; height: 44px; border: 0; border-radius: 0 0 0 12px; background: rgba(0, 0, 0, .7);
  color: #fff; font-size: 24px;
}
</style>
