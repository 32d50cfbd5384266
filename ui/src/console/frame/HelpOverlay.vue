<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import ModalDialog from '../../kit/ModalDialog.vue'
import type { Page } from '../../shared/features'
import { manual } from '../../shared/manual'
import { t, type Key } from './words'
import { letters, lettersOn, setLetter, setLetters, type Letter } from '../keys'

defineEmits<{ close: [] }>()
const about = (useRoute().meta.page as Page | undefined)?.manual
const keys: [string, Key][] = [
  ['Alt+N', 'help.new'],
  ['Ctrl+K', 'find.keys'],
  ['Ctrl+Enter', 'help.save'],
  ['Ctrl+S', 'help.draft'],
  ['Ctrl+Z', 'help.undo'],
  ['Alt+1…3', 'help.units'],
  ['Alt+4…6', 'help.types'],
  ['Alt+R', 'help.accept'],
  ['Alt+Y', 'help.agree'],
  ['Alt+L', 'help.contact'],
  ['Alt+C', 'help.copy'],
  ['Enter', 'help.pick'],
  ['Esc', 'help.close'],
]
const single: Letter[] = ['search', 'next', 'previous', 'select', 'help']
const changing = ref<Letter | null>(null)
const refused = ref<'owned' | 'taken' | null>(null)

function begin(letter: Letter | null) {
  changing.value = letter
  refused.value = null
}
/** press takes the key that the shortcut shall have; Esc and Tab leave it. */
function press(e: KeyboardEvent) {
  if (!changing.value || e.key === 'Tab' || e.key === 'Shift') return
  e.preventDefault()
  e.stopPropagation() // it is no shortcut now
  refused.value = e.key === 'Escape' ? null : setLetter(changing.value, e)
  if (!refused.value) changing.value = null
}
</script>

<template>
  <ModalDialog :title="t('frame.help')" @close="$emit('close')">
    <p class="row manual">
      <a v-if="about" class="btn main" :href="`${manual()}/${about}`" target="_blank" rel="noopener">{{ t('frame.about') }}</a>
      <a class="btn" :href="manual()" target="_blank" rel="noopener">{{ t('help.manual') }}</a>
    </p>
    <h3>{{ t('help.title') }}</h3>
    <dl class="keys">
      <template v-for="[key, text] in keys" :key="key">
        <dt><kbd>{{ key }}</kbd></dt>
        <dd>{{ t(text) }}</dd>
      </template>
    </dl>
    <label class="row"><input type="checkbox" :checked="lettersOn" @change="setLetters(!lettersOn)"> {{ t('help.letters') }}</label>
    <p class="soft small typing">{{ t('help.typing') }}</p>
    <dl v-if="lettersOn" class="keys">
      <template v-for="s in single" :key="s">
        <dt>
          <button
            type="button"
            :aria-label="t('help.change', { what: t(`help.${s}`), key: letters[s] })"
            @click="begin(s)"
            @keydown="press"
            @blur="begin(null)"
          >
            <kbd>{{ changing === s ? t('help.press') : letters[s] }}</kbd>
          </button>
        </dt>
        <dd>
          {{ t(`help.${s}`) }}
          <span v-if="changing === s && refused" class="red small" role="alert">{{ t(`help.${refused}`) }}</span>
        </dd>
      </template>
    </dl>
  </ModalDialog>
</template>

<style scoped>
.manual, h3 { margin-bottom: 10px; }
.keys { display: grid; grid-template-columns: 110px 1fr; gap: 6px 10px; margin: 0 0 14px; }
.keys kbd { font-size: 14px; }
.typing { margin-bottom: 12px; }
button { min-width: 32px; padding: 2px 0; border: 0; background: none; color: inherit; font: inherit; text-align: left; cursor: pointer; }
button:hover kbd { border-color: var(--brand); color: var(--brand); }
</style>
