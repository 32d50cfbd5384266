<script setup lang="ts">
// One visit, one form: it serves every plan that leads to this place, and what is found
// becomes a hazard or an event and may count for the campaigns that run.
import { computed, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { newKey } from '../../shared/api'
import { shortTime } from '../../shared/i18n'
import { useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { forget, recall, recallThing, remember, rememberThing } from '../../shared/offline/kept'
import type { Attachment } from '../../shared/offline/outbox'
import PhotoPicker from '../../shared/offline/PhotoPicker.vue'
import { usePosition } from '../../shared/offline/position'
import { post } from '../../shared/offline/post'
import { nameOf, useOwnRounds, visits } from './own'
import TrainingFacts from './TrainingFacts.vue'
import { t } from './words'

const props = defineProps<{ id: string }>()
const emit = defineEmits<{ done: [] }>()
const rounds = useOwnRounds()
const all = computed(() => rounds.value.flatMap((r) => r.tasks))
const task = computed(() => all.value.find((x) => x.id === props.id))
const replies = ['yes', 'no', 'fixed'] as const
const draft = `visit/${props.id}`
/** earlier has the keys of the reports that went ahead of the checklist. */
interface Typed { answers: Record<string, (typeof replies)[number]>; found: string; dispute: boolean; confirm: boolean; earlier?: string[] }
const typed = ref(recall<Typed>(draft) ?? { answers: {}, found: '', dispute: false, confirm: false })
watch(typed, (v) => remember(draft, v), { deep: true })

/** together are this task and the open ones of other plans at the same place. */
const together = computed(() => all.value.filter((x, i, list) => {
  const same = (y: typeof x) => y.plan === x.plan && !y.done_at && !!y.entry && y.entry === task.value?.entry
  return x === task.value || (x.plan !== task.value?.plan && list.findIndex(same) === i)
}).sort((a, b) => Number(b === task.value) - Number(a === task.value)))
const inspects = useSession().has('grid_member', 'village_cadre', 'station_officer')
const questions = computed(() => (inspects ? [...new Set(together.value.flatMap((x) => x.questions))] : []))
const faults = computed(() => questions.value.filter((q) => ['no', 'fixed'].includes(typed.value.answers[q]))
  .map((question) => ({ question, fixed: typed.value.answers[question] === 'fixed' })))
const open = computed(() => questions.value.filter((q) => !typed.value.answers[q]))
/** Any words may be a cry for help, and a phone without a signal cannot tell. So none wait for the checklist. */
const unfinished = computed(() => open.value.length > 0 && !!typed.value.found.trim())
const fresh = computed(() => faults.value.length > 0 || !!typed.value.found.trim())
const something = computed(() => fresh.value || !!typed.value.earlier)
const campaigns = computed(() => all.value.filter((x) => x.round.type === 'campaign' && !x.stop && !together.value.includes(x)))
const alsoFor = ref<string[]>([])
const served = computed(() => [...together.value, ...campaigns.value.filter((x) => something.value && alsoFor.value.includes(x.id))])
const verb = computed(() => {
  if (task.value?.round.type === 'training') return 'do.training'
  if (unfinished.value) return 'sendAhead'
  if (something.value) return fresh.value ? 'sendFound' : 'finish'
  return task.value?.round.type === 'campaign' ? 'zero' : 'allWell'
})

/** photos are by question, and those of the visit as a whole under ''. It is undefined until the kept ones are read. */
const photos = shallowRef<Record<string, Attachment[]>>()
const restored = recallThing<Record<string, Attachment[]>>(draft).then((kept) => { photos.value = kept ?? {} })
const photosOf = (question: string) => photos.value?.[question] ?? []
const unkept = ref(false)
async function keepPhotos(question: string, files: Attachment[]) {
  photos.value = { ...photos.value, [question]: files }
  const [stored] = await Promise.all([rememberThing(draft, photos.value), remember(draft, typed.value)])
  unkept.value = !stored
}
const faultAt = (question: string) => faults.value.findIndex((f) => f.question === question)
/** attachments names the part of the box's answer for each photo: the hazard of its question, or else the last part. */
const attachments = () => Object.entries(photos.value ?? {}).flatMap(([question, files]) =>
  files.map((file) => ({ ...file, part: faultAt(question) < 0 ? faults.value.length : faultAt(question) })))

type Picker = InstanceType<typeof PhotoPicker>
const picker = useTemplateRef<Picker>('picker')
const pickers = useTemplateRef<Picker[]>('pickers')
const { here } = usePosition()
const { busy, problem, run } = useTask()
const send = () => run(async () => {
  if (open.value.length && !unfinished.value) throw new Error(t('unanswered', { question: open.value[0] }))
  await restored
  if ((await Promise.all([picker.value, ...pickers.value ?? []].map((p) => p?.ready()))).includes(false)) return
  const { found, dispute, confirm, earlier } = typed.value
  const key = newKey()
  const checklist = unfinished.value ? { unfinished: true } : { faults: faults.value, confirm, earlier }
  const body = { tasks: served.value.slice(0, 20).map(nameOf), found, dispute, ...checklist, ...here.value }
  const title = [task.value!.round.title, task.value!.name].filter(Boolean).join(' · ')
  await post({ path: visits, body, key, title, when: 'at' }, body.unfinished ? photosOf('') : attachments())
  const rest = { ...typed.value, found: '', dispute: false, earlier: [...earlier ?? [], key].slice(-20) }
  if (body.unfinished) await Promise.all([remember(draft, rest), rememberThing(draft, { ...photos.value, '': [] })])
  else forget((kept) => kept === draft)
  emit('done')
})
</script>

<template>
  <p v-if="!task" class="card soft">{{ t('gone') }}</p>
  <form v-else class="stack" autocomplete="off" data-kind="event" data-new @submit.prevent="send">
    <header class="card stack">
      <h1 class="wrap">{{ task.name || task.round.title }}</h1>
      <p v-if="task.name" class="soft wrap">{{ t('serves', { plans: together.map((x) => x.round.title).join(t('mark.and')) }) }}</p>
      <TrainingFacts v-if="task.round.training" :training="task.round.training" :href="`#r/${task.round.id}`" />
      <p v-if="task.round.content" class="wrap">{{ task.round.content }}</p>
      <p v-for="x in together.filter((y) => y.self_at)" :key="x.id" class="note wrap">
        {{ t('selfChecked', { time: shortTime(x.self_at!), said: x.self_said || t('nothingFound') }) }}
      </p>
      <p v-if="task.done_at" class="green">✓ {{ t('doneAt', { time: shortTime(task.done_at) }) }}</p>
    </header>
    <section v-if="questions.length" class="card stack">
      <div v-for="q in questions" :key="q" class="question" role="group" :aria-label="q">
        <b class="wrap">{{ q }}</b>
        <p class="chips">
          <button
            v-for="r in replies" :key="r" type="button" class="btn" :class="r" :aria-pressed="typed.answers[q] === r"
            @click="typed.answers[q] = r"
          >
            {{ t(`reply.${r}`) }}
          </button>
        </p>
        <PhotoPicker
          v-if="photos && (faultAt(q) >= 0 || photosOf(q).length)" ref="pickers" :about="q" :model-value="photosOf(q)"
          @update:model-value="keepPhotos(q, $event)"
        />
      </div>
    </section>
    <section class="card stack">
      <b v-if="faults.length">{{ t('otherPhotos') }}</b>
      <PhotoPicker v-if="photos" ref="picker" :model-value="photosOf('')" @update:model-value="keepPhotos('', $event)" />
      <div v-if="task.round.type !== 'training'" class="field">
        <label for="v-found">{{ t('found') }}</label>
        <textarea id="v-found" v-model="typed.found" rows="2" maxlength="2000" :placeholder="t('foundHint')" />
      </div>
      <p v-if="typed.earlier" class="soft small">{{ t('foundEarlier') }}</p>
      <label v-if="typed.found.trim()" class="tick"><input v-model="typed.dispute" type="checkbox"> {{ t('dispute') }}</label>
      <label v-for="x in something ? campaigns : []" :key="x.id" class="tick">
        <input v-model="alsoFor" type="checkbox" :value="x.id"> {{ t('alsoFor', { plan: x.round.title }) }}
      </label>
      <label v-if="task.site && inspects" class="tick"><input v-model="typed.confirm" type="checkbox"> {{ t('confirm') }}</label>
    </section>
    <p v-if="unkept" class="error" role="alert">{{ t('photosUnkept') }}</p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <button type="submit" class="btn main" :disabled="busy">{{ t(verb) }}</button>
    <p v-if="unfinished" class="note">{{ t('ahead', { n: open.length }) }}</p>
    <p class="soft small">{{ t('noTrack') }}</p>
  </form>
</template>

<style scoped>
.question { display: grid; gap: 6px; }
.question .btn { flex: 1 1 auto; padding: 8px; }
.question .no[aria-pressed=true] { border-color: var(--red); background: var(--red); }
.tick { display: flex; gap: 8px; align-items: center; min-height: 44px; }
.tick input { flex: none; width: 24px; height: 24px; }
</style>
