<script setup lang="ts">
// Chooses the columns of a list. One of them always stays, because it is the link of each row.
const props = defineProps<{ columns: { id: string; title: string }[]; always: string }>()
const shown = defineModel<string[]>({ required: true })
function toggle(id: string) {
  shown.value = props.columns.map((c) => c.id).filter((other) => (other === id) !== shown.value.includes(other))
}
</script>

<template>
  <label v-for="c in columns" :key="c.id">
    <input type="checkbox" :checked="shown.includes(c.id)" :disabled="c.id === always" @change="toggle(c.id)"> {{ c.title }}
  </label>
</template>
