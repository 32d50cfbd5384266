<script setup lang="ts">
import { computed, nextTick, onMounted, ref } from 'vue'
import { announceIntake } from '../forms/intakenotice'
import IntakeNotes from '../forms/IntakeNotes.vue'
import CryButton from '../forms/screening/CryButton.vue'
import UndispatchedNote from '../forms/undispatched/UndispatchedNote.vue'
import CallWording from '../forms/wording/CallWording.vue'
import { t } from '../forms/words'
import FeatureSlot from '../kit/FeatureSlot.vue'
import { collect } from '../kit/slots'
import { lacksChinese } from '../shared/language'
import { again, deliver, items, own } from '../shared/offline/post'
import { newKey } from '../shared/api'
import { say } from '../shared/i18n'
import InformNote from '../shared/InformNote.vue'
import { everyday, usualKind } from '../shared/intake/kinds'
import { useIntake } from '../shared/intake/useIntake'
import type { IntakeSlot } from '../shared/slots/intake'
import { storyOf } from '../shared/story'
import PhoneField from './PhoneField.vue'

const slots = collect(import.meta.glob<{ slots: IntakeSlot[] }>('../features/*/phoneintake.slot.ts', { eager: true }))
/** refused names a report in the outbox that the box did not take: it is put right here, and keeps its pictures. */
const props = defineProps<{ refused?: string }>()
const emit = defineEmits<{ done: [id?: string]; cancel: [] }>()
const kindID = ref(usualKind())
const intake = useIntake(
  kindID,
  (k) => {
    kindID.value = k
  },
  (r, how, added) => {
    if (how !== 'registered') announceIntake(r, how, added)
    emit('done', r.id)
  },
  { deliver: async (parcel) => (props.refused ? void again(props.refused, parcel) : deliver(parcel)), waits: () => emit('done') },
)
const { kinds, kind, step, values, errors, busy, accusing, layout, drafts, suggestions, saving } = intake
const { placed, shown, showAll } = layout
const { offered, kept } = drafts
const { dispatches, undispatched } = saving
const href = (id: string) => `#r/${id}`
const others = computed(() => kinds.value.filter((k) => !everyday().includes(k.id)))
function whyNoUnits() {
  if (accusing.value) return 'accusedUnits'
  if (suggestions.seemsToAccuse.value) return 'seemsAccusation'
  return lacksChinese(values.value.title) ? 'chineseOnly' : 'noUnits'
}
const context = computed(() => ({ intake, href, noUnits: t(whyNoUnits()) }))

/** What was typed into a form that was refused. It may be a cry for help. */
const heldUp = computed(() => (Object.keys(errors.value).length && kinds.value.some((k) => k.id === 'event')
  ? storyOf(kind.value!, values.value) : ''))
/** sendCry reports the words as an emergency, as restricted as they were. The form of another kind stays a draft. */
async function sendCry() {
  if (kindID.value !== 'event') {
    const { village, place, accused, restricted } = values.value
    const cry = { content: heldUp.value.slice(0, 2000), village, place, accused, restricted: accusing.value ? 'informer' : restricted }
    void drafts.flush()
    intake.startNew()
    kindID.value = 'event'
    await nextTick()
    for (const [path, value] of Object.entries(cry)) if (value) intake.set(path, value)
  }
  intake.set('urgency', 'emergency')
  await saving.save()
}

onMounted(async () => {
  if (!props.refused) return
  await (await own()).list()
  const body = items.value.find((x) => x.id === props.refused && x.state === 'refused')?.body
  if (!body) return emit('done')
  const asked = (path: string) => kinds.value.find((k) => k.id === body.kind)?.fields.some((f) => f.key === path.split('/')[0])
  const fields = Object.entries(body.fields as object)
  const gone = fields.filter(([path, v]) => !asked(path) && typeof v === 'string').map(([, v]) => v) // fields that the kind has no more
  const data = { ...Object.fromEntries(fields.filter(([path]) => asked(path))), kind: body.kind } as Record<string, unknown>
  if (gone.length) data.content = [data.content, ...gone].filter(Boolean).join('\n')
  await drafts.restore({ id: newKey(), form: 'intake', saved_at: 0, data })
  showAll.value = true
})
</script>

<template>
  <!-- The newest draft is offered in the heading's own line, so that its arrival moves nothing. -->
  <header class="row title">
    <h1 class="grow">{{ t('nav.new') }}</h1>
    <button v-if="offered.length" type="button" class="btn" @click="drafts.restore(offered[0])">{{ t('resumeDraft') }}</button>
  </header>
  <p v-if="!kind" class="card soft">{{ t('form.noKinds') }}</p>
  <UndispatchedNote v-else-if="undispatched" :intake="intake" :failure="undispatched" :href="href(undispatched.matter.id)" />
  <form v-else class="card stack" autocomplete="off" novalidate data-form :data-kind="kindID" data-new @submit.prevent="saving.save()">
    <div v-if="kinds.length > 1" class="field">
      <label for="p-kind">{{ t('form.kind') }}</label>
      <select id="p-kind" v-model="kindID">
        <option v-for="k in kinds.filter((x) => !others.includes(x))" :key="k.id" :value="k.id">{{ say(k.title) }}</option>
        <optgroup v-if="others.length" :label="t('otherKinds')">
          <option v-for="k in others" :key="k.id" :value="k.id">{{ say(k.title) }}</option>
        </optgroup>
      </select>
    </div>
    <PhoneField
      v-for="f in placed" :key="f.key" :class="{ kept: !shown.includes(f) }" :field="f" :path="f.key" :values="values" :errors="errors"
      :required="layout.required(f)" :aside="suggestions.aside(f.key)" @change="intake.set"
    />
    <InformNote :kind="kind" />
    <label class="row all"><input v-model="showAll" type="checkbox"> {{ t('form.all') }}</label>
    <template v-if="dispatches && !refused">
      <CallWording :intake="intake" :rows="3" />
      <FeatureSlot at="units" :slots="slots" :context="context" />
    </template>
    <button type="submit" class="btn main save" :disabled="busy">{{ dispatches ? say(step?.title) : t('form.send') }}</button>
    <CryButton v-if="heldUp" :disabled="busy" @click="sendCry" />
    <IntakeNotes :intake="intake" :href="href" />
    <FeatureSlot at="related" :slots="slots" :context="context" />
    <button type="button" class="btn" @click="emit('cancel')">{{ t('common.cancel') }}</button>
    <p class="soft" aria-live="polite">{{ kept ? t('form.saved') : '' }}</p>
  </form>
</template>

<style scoped>
.title { min-height: 46px; margin-bottom: 10px; }
.kept { visibility: hidden; }
.all { min-height: 44px; }
.all input { width: 22px; height: 22px; }
.save { font-size: 1.125rem; }
</style>
