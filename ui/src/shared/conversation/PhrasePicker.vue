<script setup lang="ts">
// Adds one of the office's reply templates to a text, and keeps that text as a new one. Examples stand in until the office has enough.
import { computed } from 'vue'
import MenuButton from '../../kit/MenuButton.vue'
import { useTask } from '../resource'
import { keepPhrase, loadPhrases, phrases, removePhrase } from './phrases'
import { t } from './words'

/** `up` opens the menu above the button. */
defineProps<{ up?: boolean }>()
const text = defineModel<string>({ default: '' })
const emit = defineEmits<{ picked: [] }>()
const { problem, run } = useTask()
const change = useTask()
const starters = ['talk.phrase1', 'talk.phrase2', 'talk.phrase3', 'talk.phrase4', 'talk.phrase5'] as const
const isKept = (words: string) => phrases.value.some((p) => p.text === words)
const examples = computed(() => (phrases.value.length < starters.length ? starters.map((key) => t(key)).filter((x) => !isKept(x)) : []))
function pick(words: string) {
  text.value = (text.value ?? '') + words
  emit('picked')
}
</script>

<template>
  <MenuButton class="phrases" :text="t('talk.phrases')" side="left" :up="up" @focusin="run(loadPhrases)">
    <div v-for="p in phrases" :key="p.id" class="own">
      <button type="button" class="bare grow" @click="pick(p.text)">{{ p.text }}</button>
      <button
        type="button" class="bare" :aria-label="t('talk.remove', { name: p.text })"
        @mousedown.prevent @click.stop="change.run(() => removePhrase(p.id))"
      >
        ✕
      </button>
    </div>
    <small v-if="examples.length" class="soft">{{ t('talk.examples') }}</small>
    <button v-for="words in examples" :key="words" type="button" @click="pick(words)">{{ words }}</button>
    <button
      v-if="text.trim() && !isKept(text.trim())" type="button" class="keep"
      @mousedown.prevent @click.stop="change.run(() => keepPhrase(text.trim()))"
    >
      {{ t('talk.keepPhrase') }}
    </button>
    <p v-if="problem || change.problem.value" class="error" role="alert">{{ change.problem.value || problem }}</p>
  </MenuButton>
</template>

<style scoped>
.phrases :deep(.menu) { width: 340px; max-width: calc(100vw - 48px); white-space: normal; overflow-wrap: anywhere; }
.own { display: flex; }
.own button { padding: 6px 12px; border-radius: 4px; }
small { padding: 4px 12px 0; }
</style>
