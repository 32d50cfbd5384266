<script setup lang="ts" generic="T extends string | number | boolean">
// One of a few choices. With `segmented` they look like a row of joined buttons.
import { useId } from 'vue'

defineProps<{ label: string; choices: readonly { value: T; text: string }[]; segmented?: boolean }>()
const chosen = defineModel<T>({ required: true })
const name = useId()
</script>

<template>
  <div role="radiogroup" :aria-label="label" :class="segmented ? 'segments' : 'check-row'">
    <label v-for="c in choices" :key="String(c.value)" :class="{ check: !segmented }">
      <input v-model="chosen" type="radio" :name="name" :value="c.value"><span>{{ c.text }}</span>
    </label>
  </div>
</template>

<style scoped>
.segments { display: flex; flex-wrap: wrap; padding-left: 1px; }
.segments label { position: relative; margin-left: -1px; cursor: pointer; }
.segments input { position: absolute; top: 0; left: 0; width: 100%; height: 100%; margin: 0; opacity: 0; pointer-events: none; }
.segments span { display: block; padding: 5px 11px; border: 1px solid var(--edge); background: var(--card); line-height: 20px; }
.segments span:lang(en) { padding: 5px 7px; font-size: 14px; }
.segments label:first-child span { border-top-left-radius: 5px; border-bottom-left-radius: 5px; }
.segments label:last-child span { border-top-right-radius: 5px; border-bottom-right-radius: 5px; }
.segments label:hover span { color: var(--brand); }
.segments label :checked + span { border-color: var(--brand); background: var(--brand); color: var(--on-brand); }
.segments :focus-visible + span { position: relative; z-index: 1; outline: 3px solid var(--focus); outline-offset: 1px; }
</style>
