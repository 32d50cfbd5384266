<script setup lang="ts">
// The content of a matter's menu. Choosing a task replaces the entries with its steps, and choosing a step opens its form.
// The slot is the content of one more task, whose title is `extra`.
import { computed, nextTick, ref } from 'vue'
import type { MenuEntry } from '../shared/conversation/tasks'
import type { Action } from '../shared/types'

const props = defineProps<{ entries: MenuEntry[]; extra?: string }>()
const emit = defineEmits<{ open: [Action] }>()
const root = ref<HTMLElement>()
const task = ref<string>()
const shown = computed<MenuEntry[]>(() => (task.value
  ? props.entries.find((e) => e.title === task.value)?.actions.map((a) => ({ title: a.title, actions: [a] })) ?? []
  : [...props.entries, ...(props.extra ? [{ title: props.extra, actions: [] }] : [])]))

async function show(title?: string) {
  root.value!.focus() // The menu would close if the focus left with the pressed entry.
  task.value = title
  await nextTick()
  root.value?.querySelector<HTMLElement>('a, button:enabled:not(.back)')?.focus()
}
</script>

<template>
  <div ref="root" class="entries" tabindex="-1" @keydown.left.stop="show()">
    <button v-if="task" type="button" class="bare back" @click.stop="show()">‹ {{ task }}</button>
    <template v-for="{ title, actions } in shown" :key="`${actions[0]?.step}/${title}`">
      <button v-if="actions.length === 1" type="button" class="bare" :disabled="!actions[0].allowed" @click="emit('open', actions[0])">
        {{ title }}<small v-if="actions[0].why">{{ actions[0].why }}</small>
      </button>
      <button v-else type="button" class="bare leads" @click.stop="show(title)" @keydown.right.stop="show(title)">
        {{ title }}…<span aria-hidden="true">›</span>
      </button>
    </template>
    <slot v-if="extra && task === extra" />
  </div>
</template>

<style scoped>
.entries { display: grid; outline: none; }
/* The strut keeps the menu wide when a task has only short steps. */
.entries::after { content: ''; width: 13em; }
button { padding: 6px 12px; border-radius: 4px; }
button:enabled:hover { background: var(--brand-pale); }
button:disabled { background: none; color: var(--soft); cursor: default; }
.leads { display: flex; justify-content: space-between; align-items: center; }
.leads span { margin-left: 16px; }
.back { border-bottom: 1px solid var(--line); border-radius: 0; font-weight: 600; }
small { display: block; white-space: normal; }
</style>
