<script setup lang="ts">
// One picture or film over the whole screen; arrows, their keys or a wipe lead to the next.
import { computed, onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { fileOf } from './api'
import { dateTime, t } from './i18n'
import { isAfter, isFilm } from './photos'
import { useResource } from './resource'
import { useSession } from './stores/session'
import type { FileInfo } from './types'

const props = defineProps<{ record: string; files: FileInfo[] }>()
const emit = defineEmits<{ close: [] }>()
const at = defineModel<number>({ required: true })
const file = computed(() => props.files[Math.min(at.value, props.files.length - 1)])
const { data, problem } = useResource(() => fileOf(`/records/${props.record}/files/${file.value.hash}`), [() => file.value.hash])
const shown = ref<{ address: string; film: boolean }>()
const release = () => shown.value && URL.revokeObjectURL(shown.value.address)
watch(data, (blob) => {
  release()
  shown.value = blob ? { address: URL.createObjectURL(blob), film: isFilm(file.value) } : undefined
})
const turn = (by: number) => { at.value = (at.value + by + props.files.length) % props.files.length }
let touched = 0
function wiped(e: TouchEvent) {
  const far = touched - e.changedTouches[0].screenX
  if (Math.abs(far) > 60 && (window.visualViewport?.scale ?? 1) === 1) turn(Math.sign(far))
}
const session = useSession()
watch(() => session.signInNeeded, () => emit('close'))
const root = ref<HTMLElement>()
const opener = document.activeElement as HTMLElement | null
onMounted(() => root.value?.focus())
onBeforeUnmount(() => {
  release()
  opener?.focus()
})
</script>

<template>
  <div
    ref="root" class="viewer" role="dialog" aria-modal="true" tabindex="-1" :aria-label="file.name"
    @keydown.left.stop="turn(-1)" @keydown.right.stop="turn(1)" @keydown.esc.stop.prevent="emit('close')"
    @touchstart.passive="touched = $event.changedTouches[0].screenX" @touchend="wiped"
  >
    <p class="row">
      <b v-if="files.some(isAfter)">{{ t(isAfter(file) ? 'photo.after' : 'photo.before') }}</b>
      <span class="grow">{{ at + 1 }} / {{ files.length }} · {{ file.by }} {{ dateTime(file.at) }}</span>
      <button v-if="files.length > 1" type="button" :aria-label="t('photo.previous')" @click="turn(-1)">‹</button>
      <button v-if="files.length > 1" type="button" :aria-label="t('photo.next')" @click="turn(1)">›</button>
      <button type="button" :aria-label="t('common.close')" @click="emit('close')">×</button>
    </p>
    <video v-if="shown?.film" :src="shown.address" controls autoplay playsinline />
    <img v-else-if="shown" :src="shown.address" :alt="file.name">
    <p v-else class="waits" role="status">{{ problem || t('common.loading') }}</p>
  </div>
</template>

<style scoped>
.viewer {
  position: fixed; top: 0; right: 0; bottom: 0; left: 0; z-index: 3000; display: flex; flex-direction: column; background: #000;
  color: #fff; outline: 0;
}
.row { flex: none; flex-wrap: nowrap; padding: 4px 4px 4px 14px; }
button { flex: none; width: 48px; height: 48px; border: 0; background: none; color: inherit; font-size: 30px; cursor: pointer; }
img, video { flex: 1; min-height: 0; width: 100%; object-fit: contain; }
.waits { margin: auto; padding: 16px; }
</style>
