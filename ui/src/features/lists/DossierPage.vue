<script setup lang="ts">
// The picture of a page of a waiting dossier. The first page of the following dossier is fetched ahead, since a PDF takes seconds.
import { onBeforeUnmount, ref, watch } from 'vue'
import { fileOf } from '../../shared/api'
import { useResource } from '../../shared/resource'
import type { Dossier } from './dossiers'
import { t } from './words'

const props = defineProps<{ dossier: Dossier; following?: Dossier }>()
const page = defineModel<number>({ required: true })
const mostKept = 8
const kept = new Map<string, Promise<Blob>>()
/** A page may be turned upright once it has been read, so a picture from before is not used again. */
const nameOf = (d: Dossier, n: number) => `${d.id} ${n} ${d.state === 'unread'}`

function picture(d: Dossier, n: number) {
  const name = nameOf(d, n)
  const blob = kept.get(name) ?? fileOf(`/waiting-dossiers/${d.id}/picture?page=${n}`)
  kept.set(name, blob)
  blob.catch(() => kept.delete(name)) // The failure is shown when the page is.
  if (kept.size > mostKept) kept.delete([...kept.keys()][0])
  return blob
}
const { data, problem, busy } = useResource(() => picture(props.dossier, page.value), [() => nameOf(props.dossier, page.value)])
const address = ref('')
const release = () => address.value && URL.revokeObjectURL(address.value)
watch(data, (blob) => {
  release()
  address.value = blob ? URL.createObjectURL(blob) : ''
  const next = props.following
  if (blob && next?.state === 'read') void picture(next, next.sources[0]?.page || 1)
})
onBeforeUnmount(release)
const large = ref(false)
</script>

<template>
  <figure>
    <figcaption class="row">
      <button type="button" class="btn small" :disabled="page <= 1" @click="page--">{{ t('dossiers.pageBefore') }}</button>
      <span>{{ t('dossiers.page', { n: page, all: dossier.pages }) }}</span>
      <button type="button" class="btn small" :disabled="page >= dossier.pages" @click="page++">{{ t('dossiers.pageAfter') }}</button>
      <button type="button" class="btn small" :aria-pressed="large" @click="large = !large">{{ t('dossiers.enlarge') }}</button>
    </figcaption>
    <div class="paper" tabindex="0" role="region" :aria-label="t('dossiers.picture', { name: dossier.name, n: page })">
      <p v-if="busy" class="soft">{{ t('dossiers.drawing') }}</p>
      <p v-else-if="problem" class="note">{{ problem }}</p>
      <img v-else-if="address" :src="address" :class="{ large }" :alt="t('dossiers.picture', { name: dossier.name, n: page })">
    </div>
  </figure>
</template>

<style scoped>
figure { display: grid; grid-template-rows: auto minmax(0, 1fr); gap: 8px; height: 78vh; margin: 0; }
.paper { overflow: auto; border: 1px solid var(--line); }
.paper p { margin: var(--gap); }
img { display: block; width: 100%; }
img.large { width: 200%; max-width: none; }
</style>
