<script setup lang="ts">
// A value that opens its correction when it is clicked. It is no <button>, so that it wraps and can be selected like other text.
// Without content it draws a pencil, for a value that is a link already.
import { computed } from 'vue'
import { say } from '../i18n'
import { useCorrections } from './corrections'
import { t } from './words'

const props = defineProps<{ path: string; shown?: unknown }>()
const corrections = useCorrections()
const field = computed(() => corrections?.fieldOf(props.path, props.shown))
const correct = () => corrections!.correct(field.value!)
function clicked(e: MouseEvent) {
  const selection = getSelection()
  if (!selection?.toString() || !(e.currentTarget as Node).contains(selection.anchorNode)) correct()
}
</script>

<template>
  <span
    v-if="field" class="correct" :class="{ noprint: !$slots.default }" role="button" tabindex="0"
    :title="t('task.correct', { what: say(field.title) })" @click="clicked" @keydown.enter.space.exact.prevent="correct"
  ><slot><span aria-hidden="true">&ensp;✎</span></slot></span>
  <slot v-else />
</template>

<style scoped>
@media screen {
  .correct { display: inline-block; min-width: 24px; max-width: 100%; min-height: 24px; border-radius: 3px; cursor: pointer; }
  dd > .correct:not(.noprint) { text-decoration: underline dotted var(--edge); text-underline-offset: 4px; }
  .correct:hover { background: var(--brand-pale); }
}
@media (hover: none) {
  dd > .correct { min-width: 44px; padding: 10px 0; }
}
</style>
