<script setup lang="ts">
// The households of one zone, led by those who are still there. Lines are sorted again only on request, never under a thumb.
import { computed, ref } from 'vue'
import { newKey } from '../../shared/api'
import HouseholdLine from './HouseholdLine.vue'
import { byNeed, type List, type Tick } from './lists'
import { t } from './words'

const props = defineProps<{ list: List }>()
const emit = defineEmits<{ tick: [Tick] }>()
const order = ref(byNeed(props.list))
const sorted = computed(() => String(order.value) === String(byNeed(props.list)))
</script>

<template>
  <p><button type="button" class="btn link" :disabled="sorted" @click="order = byNeed(list)">{{ t('sort') }}</button></p>
  <HouseholdLine v-for="line in order" :key="line" :h="list.households[line]" @say="emit('tick', { ...$event, line, id: newKey() })" />
</template>
