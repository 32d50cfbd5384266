<script setup lang="ts">
// A button that opens a small menu. Its content is buttons and links; choosing one closes it, unless `stay` is set.
import { nextTick, ref } from 'vue'

const props = defineProps<{ text: string; label?: string; side?: 'left' | 'right'; up?: boolean; stay?: boolean; plain?: boolean }>()
const open = ref(false)
const root = ref<HTMLElement>()
const opener = ref<HTMLElement>()
const items = () => [...(root.value?.querySelectorAll<HTMLElement>('.menu a, .menu button:enabled, .menu input') ?? [])]

function close() {
  open.value = false
  opener.value?.focus()
}
function onEscape(e: KeyboardEvent) {
  if (!open.value) return
  e.preventDefault()
  e.stopPropagation()
  close()
}
async function move(by: number) {
  open.value = true
  await nextTick()
  const all = items()
  all[(all.indexOf(document.activeElement as HTMLElement) + by + all.length) % all.length]?.focus()
}
function onChoice(e: MouseEvent) {
  if (!props.stay && (e.target as Element).closest('a, button')) close()
}
function onLeave(e: FocusEvent) {
  if (!root.value?.contains(e.relatedTarget as Node | null)) open.value = false
}
</script>

<template>
  <div
    ref="root" class="menu-button noprint" tabindex="-1"
    @focusout="onLeave" @keydown.esc="onEscape" @keydown.down.prevent="move(1)" @keydown.up.prevent="move(-1)"
  >
    <button ref="opener" type="button" :class="plain ? 'bare' : 'btn'" :aria-label="label" :aria-expanded="open" @click="open = !open">
      {{ text }} <span aria-hidden="true">▾</span>
    </button>
    <div v-if="open" class="menu" :class="[side ?? 'right', { up }]" @click="onChoice"><slot /></div>
  </div>
</template>

<style scoped>
.menu-button { position: relative; display: inline-block; outline: none; white-space: nowrap; }
.menu {
  position: absolute; top: calc(100% + 4px); z-index: 30; display: grid; min-width: 100%; max-height: 60vh; padding: 4px; overflow: auto;
  border: 1px solid var(--line); border-radius: var(--radius); background: var(--card); color: var(--ink);
  box-shadow: 0 6px 20px rgba(8, 30, 60, .2); font-weight: 400; text-align: left;
}
.menu.right { right: 0; }
.menu.left { left: 0; }
.menu.up { top: auto; bottom: calc(100% + 4px); }
.menu > :deep(a), .menu > :deep(button), .menu > :deep(label) {
  padding: 6px 12px; border: 0; border-radius: 4px; background: none; color: inherit; font: inherit; text-align: left;
  text-decoration: none; cursor: pointer;
}
.menu > :deep(a:hover), .menu > :deep(button:enabled:hover), .menu > :deep(label:hover) { background: var(--brand-pale); }
.menu > :deep(button:disabled) { color: var(--soft); cursor: default; }
</style>
