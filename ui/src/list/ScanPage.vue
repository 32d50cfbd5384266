<script setup lang="ts">
// A scanned page with the words marked on it, beside the text that the machine read.
import { computed, nextTick, ref, watch } from 'vue'
import LoadState from '../kit/LoadState.vue'
import ModalDialog from '../kit/ModalDialog.vue'
import { api } from '../shared/api'
import type { Schemas } from '../shared/behind'
import { useResource } from '../shared/resource'
import { pieces } from './marks'
import { t } from './words'

const props = defineProps<{ record: string; at: Schemas['ScanPage']; name: string; words?: string }>()
const emit = defineEmits<{ close: [] }>()
const page = ref(props.at.page)
const { data, problem, trace, busy, load } = useResource(
  () => api.post('/records/{id}/files/{hash}/page', {
    path: { id: props.record, hash: props.at.file }, body: { page: page.value, q: props.words },
  }),
  [() => String(page.value)],
)
/** The buttons stay while another page is loaded, so that the keyboard keeps its place. */
const known = ref({ pages: 0, found: [] as number[] })
watch(data, (now) => { if (now) known.value = { pages: now.pages, found: now.found } })
const shown = computed(() => (data.value?.page === page.value ? data.value : undefined))
function go(to: number) {
  if (to >= 1 && to <= known.value.pages) page.value = to
}
const nextFound = computed(() => {
  const others = known.value.found.filter((n) => n !== page.value)
  return others.find((n) => n > page.value) ?? others[0]
})

const large = ref(false)
const sheet = ref<HTMLElement>()
async function showFirstMark() {
  await nextTick()
  sheet.value?.querySelector('polygon')?.scrollIntoView({ block: 'center', inline: 'center' })
}
watch(large, showFirstMark)
</script>

<template>
  <ModalDialog :title="name" wide @close="emit('close')">
    <p class="row about">
      <span class="tag blue">{{ t('scan.label') }}</span>
      <b role="status">{{ known.pages ? t('scan.pageOf', { n: page, all: known.pages }) : t('scan.page', { n: page }) }}</b>
      <span class="soft small">{{ t('scan.caution') }}</span>
    </p>
    <LoadState v-if="!shown" class="waiting" :problem="busy ? '' : problem" :trace="trace" :rows="10" @retry="load" />
    <div v-else class="both">
      <div ref="sheet" class="sheet" tabindex="0" role="group" :aria-label="t('scan.picture')">
        <p v-if="!shown.image">{{ t('scan.noPicture') }}</p>
        <div v-else class="paper" :class="{ large }">
          <img :src="`data:image/jpeg;base64,${shown.image}`" :alt="t('scan.page', { n: page })" @load="showFirstMark">
          <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
            <polygon v-for="(corners, i) in shown.outlines" :key="i" :points="corners.join(' ')" />
          </svg>
        </div>
      </div>
      <p class="text wrap" tabindex="0" role="group" :aria-label="t('scan.text')">
        <component :is="p.hit ? 'mark' : 'span'" v-for="(p, i) in pieces(shown)" :key="i">{{ p.text }}</component>
        <span v-if="!shown.text" class="soft">{{ t('scan.nothing') }}</span>
      </p>
    </div>
    <template #footer>
      <button type="button" class="btn" :aria-pressed="large" @click="large = !large">{{ t('scan.large') }}</button>
      <template v-if="known.pages > 1">
        <button type="button" class="btn" :aria-disabled="page === 1" @click="go(page - 1)">{{ t('scan.before') }}</button>
        <button type="button" class="btn" :aria-disabled="page === known.pages" @click="go(page + 1)">{{ t('scan.after') }}</button>
      </template>
      <button v-if="nextFound" type="button" class="btn" @click="go(nextFound)">{{ t('scan.nextFound', { n: nextFound }) }}</button>
      <RouterLink v-if="words" class="btn main" :to="`/r/${record}`">{{ t('scan.matter') }}</RouterLink>
    </template>
  </ModalDialog>
</template>

<style scoped>
.about { margin-bottom: 6px; }
.both, .waiting { height: calc(100vh - 290px); min-height: 200px; overflow: hidden; }
.both { display: flex; gap: 12px; }
.sheet { flex: 3 1 0; overflow: auto; border: 1px solid var(--line); }
.paper { position: relative; }
.large { width: 200%; }
img { display: block; width: 100%; }
svg { position: absolute; top: 0; left: 0; width: 100%; height: 100%; mix-blend-mode: multiply; }
/* The paper is light in every theme. */
polygon { fill: rgba(255, 214, 0, .35); stroke: #c2410c; stroke-width: 2px; vector-effect: non-scaling-stroke; }
.text { flex: 1 1 0; overflow: auto; }
.sheet, .text { outline-offset: -2px; }
[aria-disabled=true] { opacity: .5; cursor: default; }
@media (max-width: 700px) {
  .both { flex-direction: column; }
}
</style>
