<script setup lang="ts">
// Several matters that are one: a person says which goes on, the others are
// merged into it, each by a request of its own.
import { computed, ref } from 'vue'
import ChoiceSelect from '../kit/ChoiceSelect.vue'
import { dateTime, t } from '../shared/i18n'
import { useReference } from '../shared/stores/reference'
import type { RecordView } from '../shared/types'
import ModalDialog from '../kit/ModalDialog.vue'

const props = defineProps<{ records: RecordView[] }>()
const emit = defineEmits<{ merge: [main: RecordView, reason: string]; close: [] }>()
const reference = useReference()
// The earliest usually goes on: its clocks began first.
const inOrder = computed(() => [...props.records].sort((a, b) => a.created_at - b.created_at))
const chosen = ref('')
const main = computed(() => inOrder.value.find((r) => r.id === chosen.value) ?? inOrder.value[0])
const reasons = computed(() => {
  const asked = reference.kind(main.value.kind)?.steps.find((s) => s.effect === 'merge_into')?.inputs?.find((i) => i.key === 'reason')
  return asked ? reference.choices(asked) : []
})
const reason = ref('same_matter')
</script>

<template>
  <ModalDialog :title="t('merge.many', { n: records.length })" wide @close="emit('close')">
    <ul>
      <li v-for="r in inOrder" :key="r.id">
        <label>
          <input type="radio" name="main" :checked="r === main" @change="chosen = r.id">
          {{ ' ' }}<b>{{ r.title || r.heading }}</b> <span class="soft num">
            {{ r.number }} · {{ dateTime(r.created_at) }} · {{ r.unit_name ?? r.holder_name }}
          </span>
        </label>
        <span v-if="r === main" class="tag blue">{{ t('merge.main') }}</span>
      </li>
    </ul>
    <p class="soft">{{ t('merge.effect') }}</p>
    <template #footer>
      <ChoiceSelect v-model="reason" class="reason" :choices="reasons" :label="t('merge.reason')" :placeholder="t('merge.reason')" />
      <button type="button" class="btn" @click="emit('close')">{{ t('common.cancel') }}</button>
      <button type="button" class="btn main" :disabled="!reason" @click="emit('merge', main, reason)">{{ t('merge.do') }}</button>
    </template>
  </ModalDialog>
</template>

<style scoped>
ul { display: grid; gap: 8px; margin: 0 0 12px; padding: 0; list-style: none; }
li { display: flex; gap: 12px; align-items: center; justify-content: space-between; }
label { cursor: pointer; }
.reason { width: 220px; margin-right: 12px; }
</style>
