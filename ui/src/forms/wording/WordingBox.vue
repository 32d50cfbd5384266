<script setup lang="ts">
// What the unit will read, with the yes that a doubtful text needs and the caller's consent to be contacted.
// Its lines keep their height whatever they say, so that only a long text moves anything.
import { computed, ref, watch } from 'vue'
import GrowingText from '../../kit/GrowingText.vue'
import { useReference } from '../../shared/stores/reference'
import type { Wording } from '../../shared/wording'
import { useAltKey } from '../submitkey'
import { t } from './words'

const { wording, id = 'step-wording', rows = 3, title = '', error = '', placeholder = '', hint = '', plain = '' } = defineProps<{
  wording: Wording
  id?: string
  rows?: number
  /** Names one matter of several. Such a box has no keys. */
  title?: string
  error?: string
  placeholder?: string
  hint?: string
  /** What the last line says while nothing needs attention. */
  plain?: string
}>()
const { offer, text, edited, concerns, behind, agreed, doubtful, held, contact } = wording
const reference = useReference()

const status = computed(() => {
  const waits = held.value ? t(held.value.unit ? 'notRegistered' : 'notSent') : ''
  if (error) return error
  if (doubtful.value) return `▲ ${waits}${t('check', { concerns: concerns.value.join(t('mark.also')) })}`
  if (held.value) return `▲ ${waits}${t('unseen')}`
  if (behind.value) return `▲ ${t('behind')}`
  if (edited.value !== undefined) return t('edited')
  return agreed.value ? `✓ ${t('agreed')}` : plain
})
const tone = computed(() => (error || held.value ? 'red' : doubtful.value || behind.value ? 'amber' : 'soft'))
const yes = computed(() => (held.value?.unit ? t('sendTo', { unit: held.value.unit }) : t(held.value ? 'send' : 'yes')))
/** The units that the tick leaves out, without those that lie below another of them. */
const except = computed(() => {
  const barred = (code?: string) => !!code && !!offer.value?.no_contact?.includes(code)
  const units = reference.organisations.filter((o) => barred(o.code) && !barred(o.parent))
  return units.length > 1 ? t('exceptMany') : units.map((o) => t('except', { unit: o.name })).join('')
})

const box = ref<HTMLElement>()
watch(held, (press) => press && box.value?.scrollIntoView({ block: 'nearest' }))
if (!title) {
  useAltKey('KeyY', wording.agree)
  useAltKey('KeyL', () => { if (wording.mayContact()) contact.value = !contact.value })
}
</script>

<template>
  <div ref="box" class="wording" :class="{ 'is-error': error, doubtful, held }">
    <div class="line">
      <label class="name" :for="id">{{ title || t('title') }}</label>
      <label v-if="wording.mayContact()" class="contact">
        <input v-model="contact" type="checkbox" :aria-keyshortcuts="title ? undefined : 'Alt+L'">
        {{ t('contact') }}{{ except }}
        <kbd v-if="!title" aria-hidden="true">Alt+L</kbd>
      </label>
      <span v-else-if="offer?.contact" class="soft small">{{ t('noContact') }}</span>
    </div>
    <GrowingText
      :id="id" v-model="text" :rows="rows" lang="zh-CN" maxlength="8000" :placeholder="placeholder"
      :aria-invalid="!!error" :aria-describedby="`${id}-status`"
    />
    <p v-if="hint" class="small soft">{{ hint }}</p>
    <div class="line status">
      <p :id="`${id}-status`" class="small" :class="tone" aria-live="polite">{{ status }}</p>
      <button
        v-if="doubtful || held" type="button" class="btn small" :class="{ main: held }" :aria-keyshortcuts="title ? undefined : 'Alt+Y'"
        @click="wording.agree"
      >
        {{ yes }} <kbd v-if="!title" aria-hidden="true">Alt+Y</kbd>
      </button>
      <button v-else-if="edited !== undefined" type="button" class="btn small link" @click="edited = undefined">{{ t('restore') }}</button>
    </div>
  </div>
</template>

<style scoped>
.wording { padding: 4px 12px; border-left: 3px solid var(--brand); border-radius: 4px; background: var(--inset); }
.doubtful { border-left-color: var(--amber); }
.held, .is-error { border-left-color: var(--red); }
.line { display: flex; gap: 0 12px; align-items: center; justify-content: space-between; min-height: 28px; }
.status { min-height: 36px; }
.status p { line-height: 1.25; }
.status .btn { flex: none; }
.name { font-weight: 600; }
textarea {
  display: block; box-sizing: border-box; width: 100%; min-height: 0; max-height: 30vh; padding: 4px 10px; border: 1px solid var(--soft);
  border-radius: 4px; background: var(--card); color: inherit; font: inherit; resize: none;
}
@media (max-width: 640px) {
  .line { flex-direction: column; align-items: stretch; justify-content: flex-start; min-height: 72px; }
  .status { gap: 4px; min-height: 96px; padding: 4px 0; }
  .status .btn { min-height: 44px; }
  .contact { display: flex; gap: 8px; align-items: center; min-height: 44px; }
  .contact input { flex: none; width: 22px; height: 22px; }
  kbd { display: none; }
}
</style>
