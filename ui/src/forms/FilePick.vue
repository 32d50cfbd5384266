<script setup lang="ts">
// A button that opens files; the same file can be picked again.
defineProps<{ text: string; accept?: string; disabled?: boolean; primary?: boolean; multiple?: boolean; folder?: boolean }>()
const emit = defineEmits<{ pick: [files: File[]] }>()

function pick(e: Event) {
  const input = e.target as HTMLInputElement
  const files = Array.from(input.files ?? [])
  input.value = ''
  if (files.length) emit('pick', files)
}
</script>

<template>
  <label class="pick" :class="{ primary, disabled }">
    <input type="file" :accept="accept" :disabled="disabled" :multiple="multiple" :webkitdirectory="folder || undefined" @change="pick">
    <span>{{ text }}</span>
  </label>
</template>

<style scoped>
.pick {
  position: relative; display: inline-block; padding: 4px 15px; border: 1px solid var(--brand); border-radius: 5px;
  color: var(--brand); line-height: 22px; cursor: pointer;
}
.pick.primary { background: var(--brand); color: var(--on-brand); }
.pick.disabled { opacity: .6; }
.pick input { position: absolute; inset: 0; width: 100%; opacity: 0; cursor: pointer; }
.pick:focus-within { outline: 3px solid var(--focus); outline-offset: 1px; }
</style>
