<script setup lang="ts">
// One press addresses a county's notice to all its townships.
import { computed } from 'vue'
import { useReference } from '../../shared/stores/reference'
import { t } from './words'

const props = defineProps<{ from: string }>()
const emit = defineEmits<{ take: [values: Record<string, unknown>] }>()
const reference = useReference()
const townships = computed(() => reference.organisations
  .filter((o) => o.level === 'township' && o.parent === props.from && !o.closed).map((o) => o.code))
</script>

<template>
  <p v-if="townships.length" class="note">
    <button type="button" class="btn" @click="emit('take', { units: townships })">{{ t('allTownships', { n: townships.length }) }}</button>
  </p>
</template>
