<script setup lang="ts" generic="T extends string">
// Any number of a few choices. The list may be missing, as the box leaves out empty ones.
import { computed } from 'vue'

defineProps<{ choices: readonly { value: T; text: string; disabled?: boolean }[] }>()
const model = defineModel<T[] | undefined>({ required: true })
const chosen = computed({ get: () => model.value ?? [], set: (values) => { model.value = values } })
</script>

<template>
  <div class="check-row">
    <label v-for="c in choices" :key="c.value" class="check">
      <input v-model="chosen" type="checkbox" :value="c.value" :disabled="c.disabled">{{ c.text }}
    </label>
  </div>
</template>
