<script setup lang="ts">
// From the call to the dispatch in one form. The fields and the buttons keep their places; all hints stand beside them.
import { computed, nextTick, onMounted, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import FieldInput from '../../forms/FieldInput.vue'
import { announceIntake } from '../../forms/intakenotice'
import IntakeNotes from '../../forms/IntakeNotes.vue'
import KindTabs from '../../forms/KindTabs.vue'
import { useAcceptKey, useSubmitKey } from '../../forms/submitkey'
import UndispatchedNote from '../../forms/undispatched/UndispatchedNote.vue'
import CallWording from '../../forms/wording/CallWording.vue'
import { t } from '../../forms/words'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import EmptyState from '../../kit/EmptyState.vue'
import FeatureSlot from '../../kit/FeatureSlot.vue'
import PageHead from '../../kit/PageHead.vue'
import { collect } from '../../kit/slots'
import { accuses, valuesOf } from '../../shared/accuse'
import { api, sentence } from '../../shared/api'
import { ownFirst } from '../../shared/field'
import { say } from '../../shared/i18n'
import InformNote from '../../shared/InformNote.vue'
import { usualKind } from '../../shared/intake/kinds'
import { useIntake } from '../../shared/intake/useIntake'
import { lacksChinese } from '../../shared/language'
import { afterPaint } from '../../shared/paint'
import type { IntakeSlot } from '../../shared/slots/intake'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import type { Field } from '../../shared/types'

const slots = collect(import.meta.glob<{ slots: IntakeSlot[] }>('../../features/*/intake.slot.ts', { eager: true }))
const route = useRoute()
const router = useRouter()
const reference = useReference()
const usual = usualKind()
const kindID = computed(() => (route.params.kind as string) || usual)
// A kind made here has a slash in its id: as a parameter it is escaped.
const begin = (kind: string) => void router.replace({ name: 'new', params: { kind } })
// What an incident began with is named in the address, and linked when it stands.
const from = computed(() => route.query.from as string | undefined)
const unlinked = ref<{ id: string; why: string }>()
const intake = useIntake(kindID, begin, async (r, how, added) => {
  const link = { record: from.value, relation: 'follows' }
  // Saving once more is the same matter, and links it then.
  const why =
    link.record &&
    (await api.post('/records/{id}/steps/{step}', { path: { id: r.id, step: 'link' }, body: { inputs: link } }).then(() => '', sentence))
  unlinked.value = why ? { id: r.id, why } : undefined
  if (why) return
  announceIntake(r, how, added)
  void router.push(`/r/${r.id}`)
})
const { kinds, kind, step, values, errors, busy, accusing, layout, drafts, suggestions, saving, unit: other } = intake
const { placed, shown, showAll } = layout
const { dispatches, undispatched } = saving
const href = (id: string) => `/app/r/${id}`
const whyNoUnits = (subject: unknown) => (lacksChinese(subject) ? 'chineseOnly' : subject ? 'noneProposed' : 'noUnits')
const context = computed(() => ({
  intake,
  href,
  noUnits: t(accusing.value ? 'accusedUnits' : suggestions.seemsToAccuse.value ? 'seemsAccusation' : whyNoUnits(values.value.title)),
}))

const to = computed(() => (dispatches.value && !accusing.value && other.value) || undefined)
const units = computed(() => ownFirst(reference.orgChoices(), reference.organisations, useSession().session?.box.organisation, 'to'))
const saveText = computed(() => (to.value ? t('registerTo', { unit: reference.orgName(to.value) }) : say(step.value?.title)))
const save = () => saving.save(to.value)
useSubmitKey(save, drafts.flush)
useAcceptKey(intake.acceptProtection)

// The first fields are drawn at once and can be typed into; the others follow
// picture by picture, since all of them take a slow PC a second in which it
// shows no letter. Tab does not wait for them.
const atOnce = 2
const drawn = ref(atOnce)
function drawOn() {
  afterPaint(() => {
    drawn.value = drawn.value < placed.value.length ? drawn.value + atOnce : Infinity
    if (drawn.value < Infinity) drawOn()
  })
}
onMounted(drawOn)
watch(errors, (now) => { if (Object.keys(now).length) drawn.value = Infinity }) // The form leads to the field that is wrong.
/** The subject takes two columns, and so does an event's description, which has the scale beside it. */
const double = (f: Field) => f.key === 'title' || (f.key === 'content' && kindID.value === 'event')
const focusFirst = () => nextTick(() => document.querySelector<HTMLElement>('#intake .fields input')?.focus())
watch([kindID, undispatched], focusFirst)
onMounted(async () => {
  void focusFirst()
  if (!from.value) return
  const began = await api.get('/records/{id}', { path: { id: from.value } })
  // Everybody reads the subject of a response, so it never comes from a restricted matter.
  const confidential = began.restricted || accuses(reference.kind(began.kind), valuesOf(began.fields))
  if (!confidential) for (const path of ['title', 'village'] as const) if (began[path] && !values.value[path]) intake.set(path, began[path])
  // What a device proposes.
  for (const path of ['plan', 'level']) if (route.query[path]) intake.set(path, route.query[path])
})
</script>

<template>
  <div id="intake" class="fill" data-form :data-kind="kindID" data-new>
    <div class="fill-main">
      <PageHead :title="t('nav.new')" about="call" class="title">
        <span class="soft small" aria-live="polite">{{ drafts.kept.value && !undispatched ? t('form.saved') : '' }}</span>
      </PageHead>
      <UndispatchedNote v-if="undispatched" :intake="intake" :failure="undispatched" :href="href(undispatched.matter.id)" />
      <KindTabs v-else-if="kinds.length > 1" :kinds="kinds" :model-value="kindID" @update:model-value="begin" />
      <EmptyState v-if="!kind" :text="t('form.noKinds')" />
      <template v-else-if="!undispatched">
        <div class="fill-rest sheet" @keydown.tab.capture="drawn = Infinity">
          <form class="fields" @submit.prevent>
            <FieldInput
              v-for="f in placed.slice(0, drawn)" :key="f.key" :class="{ double: double(f), kept: !shown.includes(f) }"
              :field="f" :path="f.key" :values="values" :errors="errors" :required="layout.required(f)"
              :aside="suggestions.aside(f.key)" @change="intake.set"
            />
          </form>
        </div>
        <footer class="pile">
          <CallWording v-if="dispatches" :intake="intake" :rows="2" />
          <FeatureSlot v-if="dispatches" at="units" :slots="slots" :context="context" />
          <div class="buttons">
            <ChoiceSelect
              v-if="dispatches" id="f-to" v-model="other" counts :disabled="accusing" :choices="units" :label="t('otherUnit')"
              :placeholder="t('otherUnit')"
            />
            <button type="button" class="btn save" :class="{ main: to || !dispatches }" :aria-busy="busy" @click="save">
              <span>{{ saveText }}</span> <kbd>Ctrl+Enter</kbd>
            </button>
            <p class="row">
              <button type="button" class="btn link" @click="router.back()">{{ t('common.cancel') }}</button>
              <label><input v-model="showAll" type="checkbox"> {{ t('form.all') }}</label>
            </p>
          </div>
        </footer>
      </template>
    </div>
    <aside class="fill-side pile hints" :aria-label="t('hints')" tabindex="0">
      <template v-if="kind && !undispatched">
        <p v-if="unlinked" class="note" role="alert">
          {{ t('incident.unlinked') }} {{ unlinked.why }} <a :href="href(unlinked.id)">{{ t('alarm.open') }}</a>
        </p>
        <div class="questions" data-questions />
        <IntakeNotes :intake="intake" :href="href"><FeatureSlot at="notes" :slots="slots" :context="context" /></IntakeNotes>
        <p v-if="!suggestions.hints.value.duplicates.length" class="soft">{{ t(values.title ? 'form.noDuplicates' : 'hintsCome') }}</p>
        <InformNote v-if="drawn === Infinity" :kind="kind" />
        <FeatureSlot at="related" :slots="slots" :context="context" />
      </template>
    </aside>
  </div>
</template>

<style scoped>
.fill { --side-width: 320px; }
.questions:empty { display: none; }
.title { margin-bottom: 0; }
.sheet { margin: 0 -6px; padding: 12px 6px; }
.fields, .buttons { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: 22px 16px; }
.fields > .double { grid-column: span 2; }
.kept { visibility: hidden; }
/* A field's error stands in the gap below it. */
.fields > .form-field :deep(.field-error) { position: absolute; z-index: 1; padding-top: 2px; background: var(--card); }
footer { gap: 8px; padding-top: 10px; border-top: 1px solid var(--line); }
.buttons { gap: 8px; align-items: center; }
.save { display: flex; gap: 8px; align-items: center; justify-content: space-between; padding: 4px 12px; }
.save span { line-height: 1.2; text-align: left; white-space: normal; }
@media (max-width: 640px) {
  .fields, .buttons { grid-template-columns: minmax(0, 1fr); }
  .fields > .double { grid-column: auto; }
}
</style>
