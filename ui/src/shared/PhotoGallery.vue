<script setup lang="ts">
// The pictures and films of a matter, before and after. A press shows one over the whole screen.
import { computed, reactive, ref } from 'vue'
import { t } from './i18n'
import { lazy } from './pending'
import { isAfter, isFilm, shows } from './photos'
import type { FileInfo } from './types'

const PhotoViewer = lazy(() => import('./PhotoViewer.vue'))
const props = defineProps<{ record: string; files: FileInfo[] }>()
const all = computed(() => props.files.filter(shows).sort((a, b) => Number(isAfter(a)) - Number(isAfter(b)) || a.at - b.at))
const groups = computed(() => [
  { title: t('photo.before'), files: all.value.filter((f) => !isAfter(f)) },
  { title: t('photo.after'), files: all.value.filter(isAfter) },
].filter((g) => g.files.length))
const failed = reactive(new Set<string>())
const viewed = ref<number>()
</script>

<template>
  <div v-if="all.length" class="gallery">
    <figure v-for="g in groups" :key="g.title">
      <figcaption v-if="all.some(isAfter)" class="soft">{{ g.title }}</figcaption>
      <button
        v-for="f in g.files" :key="f.hash" type="button" :aria-label="t('photo.show', { name: f.name })"
        @click="viewed = all.indexOf(f)"
      >
        <b v-if="isFilm(f)">▶</b>
        <span v-else-if="failed.has(f.hash)" class="small soft">{{ t('photo.away') }}</span>
        <img v-else :src="`/api/v1/records/${record}/files/${f.hash}/small`" alt="" loading="lazy" @error="failed.add(f.hash)">
      </button>
    </figure>
    <PhotoViewer v-if="viewed !== undefined" v-model="viewed" :record="record" :files="all" @close="viewed = undefined" />
  </div>
</template>

<style scoped>
.gallery { display: flex; flex-wrap: wrap; gap: 8px 20px; }
figure { margin: 0; }
button {
  width: 104px; height: 104px; margin: 0 6px 6px 0; padding: 0; border: 1px solid var(--line); border-radius: 6px; overflow: hidden;
  background: var(--inset); color: var(--brand); vertical-align: top; cursor: zoom-in;
}
img { display: block; width: 100%; height: 100%; object-fit: cover; }
b { font-size: 32px; }
</style>
