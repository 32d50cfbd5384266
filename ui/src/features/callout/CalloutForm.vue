<script setup lang="ts">
// Whom to call, in the order in which they are ticked, and by which ways each can be reached.
import { computed, reactive, ref } from 'vue'
import { api, newKey } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import ModalDialog from '../../kit/ModalDialog.vue'
import LoadState from '../../kit/LoadState.vue'
import { useResource, useTask } from '../../shared/resource'
import { useVillages } from '../../shared/offline/position'
import { useSession } from '../../shared/stores/session'
import { t, type Key } from './words'

const props = defineProps<{ record?: string; village?: string; drill?: boolean; flood?: boolean }>()
const emit = defineEmits<{ done: []; close: [] }>()
const reasons = ['flood', 'missing', 'fire', 'other'] as const
const form = reactive({
  title: '', reason: (props.flood ? 'flood' : 'other') as (typeof reasons)[number], people: [] as string[], needed: '', minutes: 3,
  village: props.village ?? '',
})
const { villages } = useVillages()
const { data, problem: unread, load } = useResource(() => api.get('/callouts/people', { query: { record: props.record } }))
const me = useSession().session?.user.id
const typed = ref('')
const fits = (p: { name: string; office: string }) => `${p.name} ${p.office}`.includes(typed.value.trim())
const shown = computed(() => (data.value?.items ?? []).filter((p) => p.id !== me && fits(p)))
type Row = Omit<Schemas['CallableEntry'], 'state'> & { state?: Schemas['CallableEntry']['state'] }
/** Experts for this kind of emergency stand first, then colleagues, then the other entries of the registers. */
const rows = computed<Row[]>(() => {
  const entries = (data.value?.entries ?? []).filter(fits)
  return [...entries.filter((e) => e.proposed), ...shown.value, ...entries.filter((e) => !e.proposed)]
})
const near = computed(() => shown.value.filter((p) => form.village && p.unit.startsWith(form.village)))
/** Whoever has no page reads the desk's words in their message. */
const needsWords = computed(() =>
  [...data.value?.entries ?? [], ...data.value?.items.filter((p) => p.contact) ?? []].some((p) => form.people.includes(p.id)))
const add = (people: { id: string }[]) => { form.people = [...new Set([...form.people, ...people.map((p) => p.id)])] }
const key = newKey()
const { busy, problem, run } = useTask()
const send = () => run(async () => {
  if (!form.people.length) throw new Error(t('nobody'))
  const { record, drill } = props
  await api.post('/callouts', { body: { ...form, needed: Number(form.needed), record, drill }, key })
  emit('done')
})
</script>

<template>
  <ModalDialog :title="t(drill ? 'beginDrill' : 'begin')" wide @close="emit('close')">
    <form class="pile" @submit.prevent="send">
      <p class="chips" role="group" :aria-label="t('reason')">
        <button v-for="r in reasons" :key="r" type="button" class="btn" :aria-pressed="form.reason === r" @click="form.reason = r">
          {{ t(`reason.${r}`) }}
        </button>
      </p>
      <div class="row">
        <label class="field grow">{{ t('what') }} <input v-model="form.title" required maxlength="200"></label>
        <label class="field">
          {{ t('village') }}
          <select v-model="form.village">
            <option value="">{{ t('elsewhere') }}</option>
            <option v-for="v in villages" :key="v.code" :value="v.code">{{ v.name }}</option>
          </select>
        </label>
      </div>
      <p v-if="data && needsWords" :class="data.wordless ? 'note' : 'soft small'" role="status">
        {{ t(data.wordless ? 'wordless' : 'wordsLeave') }}
      </p>
      <LoadState v-if="!data" :problem="unread" @retry="load" />
      <template v-else>
        <div class="row">
          <span class="field grow"><input v-model="typed" type="search" :aria-label="t('find')" :placeholder="t('find')"></span>
          <button v-if="near.length" type="button" class="btn" @click="add(near)">{{ t('ofVillage') }}</button>
          <button type="button" class="btn" @click="add(shown)">{{ t('all') }}</button>
        </div>
        <div class="people">
          <label v-for="p in rows" :key="p.id" class="row">
            <input v-model="form.people" type="checkbox" :value="p.id">
            <b class="num place">{{ form.people.indexOf(p.id) + 1 || '' }}</b>
            <span class="grow">{{ p.name }} <span class="soft small">{{ p.office }}</span></span>
            <span v-if="p.proposed" class="tag blue">{{ t('proposed', { plan: p.proposed }) }}</span>
            <span v-if="p.lapsed" class="tag red">▲ {{ t('lapsed') }}</span>
            <span v-if="p.state" class="tag" :class="p.state === 'free' ? 'plain' : 'amber'">{{ t(`state.${p.state}`) }}</span>
            <span v-for="w in p.ways" :key="w" class="tag green">{{ t(`way.${w}` as Key) }}</span>
            <span v-if="!p.ways.length" class="tag amber">▲ {{ t('noWay') }}</span>
          </label>
        </div>
      </template>
      <div class="row">
        <label class="field grow">{{ t('needed') }} <input v-model="form.needed" type="number" min="1" max="200"></label>
        <label class="field grow">{{ t('minutes') }} <input v-model="form.minutes" type="number" min="1" max="60" required></label>
      </div>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <button type="submit" class="btn main" :disabled="busy">{{ t('callThem', { n: form.people.length }) }}</button>
    </form>
  </ModalDialog>
</template>

<style scoped>
.people { max-height: 36vh; overflow: auto; }
.people label { min-height: 44px; border-top: 1px solid var(--line); }
.people input { width: 20px; height: 20px; }
.place { width: 1.6em; color: var(--brand); }
</style>
