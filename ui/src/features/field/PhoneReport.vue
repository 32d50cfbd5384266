<script setup lang="ts">
// A report in three taps: the camera, what it is, send. Place and village come by themselves.
import { computed, onMounted, ref, shallowRef, watch } from 'vue'
import { createStep } from '../../shared/intake/kinds'
import { lazy } from '../../shared/pending'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { taken } from '../../shared/offline/camera'
import { recall, recallThing, remember, rememberThing } from '../../shared/offline/kept'
import type { Attachment } from '../../shared/offline/outbox'
import PhotoPicker from '../../shared/offline/PhotoPicker.vue'
import { villageAt, type Outlines, type Point } from '../../shared/offline/place'
import { usePosition, useVillages } from '../../shared/offline/position'
import { post } from '../../shared/offline/post'
import { t, type Key } from '../../shared/offline/report/words'
import { withoutGreeting } from '../../shared/typed'

const FieldMap = lazy(() => import('./FieldMap.vue'))
const emit = defineEmits<{ done: [] }>()

/** topics are what is reported most, each with its type and line of business. */
const topics: Record<string, [string, string?]> = {
  rubbish: ['01', 'service'], lamp: ['01', 'service'], road: ['01', 'service'], quarrel: ['02', 'dispute'],
  fire: ['03', 'hazard'], water: ['07', 'hazard'], help: ['01', 'appeal'], building: ['05'], other: ['99'],
}
interface Typed { topic: string; words: string; grave: boolean; village: string; moved?: Point }
const blank: Typed = { topic: '', words: '', grave: false, village: '' }
const typed = ref(recall<Typed>('report') ?? { ...blank })
const files = shallowRef<Attachment[]>([])
const picker = ref<InstanceType<typeof PhotoPicker>>()
// A phone that is short of memory ends the page while its camera is open.
watch(typed, (v) => remember('report', v), { deep: true })
watch(files, (v) => rememberThing('report', v))
onMounted(async () => {
  files.value = (await recallThing<Attachment[]>('report')) ?? []
  picker.value?.take(taken.splice(0))
})

const reference = useReference()
const { villages, own } = useVillages()
const { here, accuracy, state, corrected } = usePosition()
const outlines = recall<Outlines>('outlines') ?? null
const point = computed(() => typed.value.moved ?? here.value)
const village = computed({
  get: () => typed.value.village || (point.value ? villageAt(point.value, villages, outlines, own?.code) : own?.code) || '',
  set: (code) => { typed.value.village = code },
})
const rough = computed(() => !typed.value.moved && (state.value === 'found' ? accuracy.value > 100 : state.value !== 'looking'))
const mapping = ref(false)
const move = (to: Point) => Object.assign(typed.value, { moved: to, village: '' })

function fields() {
  const { topic, words, grave } = typed.value
  const [type, line] = topics[topic] ?? topics.other
  const said = words.trim()
  return {
    title: [...(withoutGreeting(said).split('\n')[0] || t(`topic.${topic}` as Key))].slice(0, 40).join(''),
    content: said || undefined,
    type,
    line,
    scale: '01',
    urgency: grave ? 'emergency' : topic === 'water' ? 'urgent' : 'normal',
    source: 'grid',
    village: village.value || undefined,
    point: point.value,
  }
}
const { busy, problem, run } = useTask()
const send = () => run(async () => {
  if (!typed.value.words.trim() && ['', 'other'].includes(typed.value.topic)) throw new Error(t('sayWhat'))
  if (!(await picker.value!.ready())) return
  const body = { kind: 'event', step: createStep(reference.kind('event')!)?.id, fields: fields() }
  if (typed.value.moved) corrected(typed.value.moved)
  await post({ path: '/records', body, title: body.fields.title, when: 'fields.occurred_at' }, files.value)
  await Promise.all([remember('report', blank), rememberThing('report', [])])
  emit('done')
})
</script>

<template>
  <form class="stack report" autocomplete="off" data-kind="event" data-new @submit.prevent="send">
    <h1 class="sr">{{ t('report') }}</h1>
    <PhotoPicker ref="picker" v-model="files" />
    <div class="topics chips" role="group" :aria-label="t('what')">
      <button
        v-for="(_, topic) in topics" :key="topic" type="button" class="btn" :aria-pressed="typed.topic === topic"
        @click="typed.topic = topic; problem = ''"
      >
        {{ t(`topic.${topic}` as Key) }}
      </button>
    </div>
    <div class="field">
      <textarea v-model="typed.words" rows="2" maxlength="2000" :aria-label="t('sentence')" :placeholder="t('sentence')" />
    </div>
    <section class="card stack">
      <div class="field row where">
        <select v-model="village" class="grow" :aria-label="t('village')">
          <option value="">{{ t('village') }}</option>
          <option v-for="v in villages" :key="v.code" :value="v.code">{{ v.name }}</option>
        </select>
        <button type="button" class="btn" :aria-expanded="mapping" @click="mapping = !mapping">{{ t('map') }}</button>
      </div>
      <p class="small" :class="rough ? 'amber' : 'soft'" role="status">
        {{ rough ? '▲' : point ? '✓' : '' }} {{ t(`at.${typed.moved ? 'moved' : state}`, { n: accuracy }) }}
        {{ rough || mapping ? t('movePin') : '' }}
      </p>
      <FieldMap v-if="mapping" movable :pin="point" :here="here" @move="move" />
    </section>
    <label class="row grave"><input v-model="typed.grave" type="checkbox"> <b class="grow red">{{ t('grave') }}</b></label>
    <p v-if="typed.grave" class="note">{{ t('graveCall') }} <a href="#book">{{ t('book') }}</a></p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <button type="submit" class="btn main send" :disabled="busy">{{ t('send') }}</button>
    <a class="whole" href="#new">{{ t('wholeForm') }}</a>
  </form>
</template>

<style scoped>
.topics { display: grid; grid-template-columns: repeat(auto-fit, minmax(5.4rem, 1fr)); gap: 8px; }
.topics .btn { min-height: 3.4rem; padding: 4px; font-weight: 600; }
.where { display: flex; flex-wrap: nowrap; gap: 8px; }
.where .btn { flex: none; }
.grave { min-height: 44px; flex-wrap: nowrap; }
.grave input { flex: none; width: 24px; height: 24px; }
.send { position: sticky; bottom: 8px; min-height: 3.6rem; font-size: 1.25rem; }
.whole { padding: 10px; text-align: center; }
</style>
