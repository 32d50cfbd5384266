<script setup lang="ts">
// What stands close to a matter: shelters, stores, enterprises, cameras. The
// picture of a camera opens beside the page, and the audit keeps who looked.
import FoldCard from '../../kit/FoldCard.vue'
import { api } from '../../shared/api'
import { useResource, useTask } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { t } from './words'

const props = defineProps<{ id: string }>()
const { data } = useResource(() => api.get('/registers/near', { query: { record: props.id } }), [() => props.id])
const { busy, problem, run } = useTask()
const far = (m = 0) => (m < 1000 ? t('metres', { n: m }) : t('km', { n: (m / 1000).toFixed(1) }))
const look = (p: components['schemas']['RegisterPlace']) => run(async () => {
  const { link } = await api.post('/registers/pictures', { body: { entry: p.id, record: props.id } })
  window.open(link, '_blank', 'noopener,noreferrer')
})
</script>

<template>
  <FoldCard v-if="data?.items.length" :title="t('near')" :count="data.items.length">
    <ul>
      <li v-for="p in data.items" :key="p.id">
        <p class="row">
          <RouterLink class="grow" :to="`/r/${p.id}`">{{ p.title }}</RouterLink>
          <button v-if="p.picture" type="button" class="btn" :disabled="busy" :title="t('lookHint')" @click="look(p)">
            {{ t('look') }}
          </button>
          <a v-if="p.phone" class="num" :href="`tel:${p.phone}`">☎ {{ p.phone }}</a>
        </p>
        <p class="soft small wrap">{{ far(p.distance) }} · {{ p.register }}<template v-if="p.hint"> · {{ p.hint }}</template></p>
      </li>
    </ul>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </FoldCard>
</template>

<style scoped>
ul { padding: 0; margin: 8px 0 0; list-style: none; }
li { padding: 7px 0; border-top: 1px solid var(--line); }
</style>
