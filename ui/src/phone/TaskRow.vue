<script setup lang="ts">
// A row of the inbox that is not a matter's own next step: an approval, an entry to check, a handover.
import DueText from '../inbox/DueText.vue'
import NewsLine from '../inbox/NewsLine.vue'
import { addressOf, choose, nameOf, type InboxRow } from '../inbox/rows'
import { api } from '../shared/api'
import { useTask } from '../shared/resource'
import { useWorkbench } from '../shared/stores/workbench'

const props = defineProps<{ row: InboxRow }>()
const emit = defineEmits<{ open: [] }>()
const { busy, problem, run } = useTask()
const take = () => run(async () => {
  await api.post('/records/{id}/steps/{step}', { path: { id: props.row.action.record!, step: props.row.action.step! }, body: {} })
  await useWorkbench().load()
})
</script>

<template>
  <article class="card chore">
    <b class="wrap">
      <a v-if="addressOf(row)" :href="addressOf(row)" @click="choose(row)">{{ nameOf(row) }}</a>
      <template v-else>{{ nameOf(row) }}</template>
    </b>
    <NewsLine v-if="row.news" :news="row.news" />
    <span class="row small"><span v-if="row.tag" class="tag quiet">{{ row.tag }}</span> {{ row.progress }} <DueText :row="row" /></span>
    <p v-if="row.action.hint" class="soft small wrap">{{ row.action.hint }}</p>
    <p class="row">
      <a v-if="row.phone" class="btn grow num" :href="`tel:${row.phone}`">☎ {{ row.phone }}</a>
      <button v-if="row.action.step && !row.record" type="button" class="btn grow" :disabled="busy" @click="take">
        {{ row.action.title }}
      </button>
      <a v-else-if="addressOf(row)" class="btn grow" :href="addressOf(row)" @click="choose(row)">{{ row.action.title }} ›</a>
      <button v-else type="button" class="btn grow" @click="emit('open')">{{ row.action.title }}</button>
      <slot />
    </p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </article>
</template>

<style scoped>
.chore { display: grid; gap: 7px; margin-bottom: 10px; }
b a { color: inherit; font-size: 1.0625rem; text-decoration: none; }
</style>
