<script setup lang="ts">
// Confirms that the correction of an agreement was signed, or drops its draft.
import type { Action, RecordView } from '../../shared/types'
import CaseDialog from './CaseDialog.vue'
import { useCaseForm } from './form'
import { t } from './words'

const props = defineProps<{ record: RecordView; action: Action }>()
const emit = defineEmits<{ done: [RecordView]; close: [] }>()
const signed = props.action.step === 'sign_correction'
const form = useCaseForm(props.record, props.action, {
  route: 'correction', fields: [], shape: (body) => ({ ...body, inputs: { signed, drop: !signed } }),
})
</script>

<template>
  <CaseDialog
    :form="form" :record="record" :title="action.title" :submit="action.title" @done="emit('done', $event)" @close="emit('close')"
  >
    <p>{{ signed ? t('signMeans') : t('dropMeans') }}</p>
    <p v-if="signed && record.settlement?.draft_warning" class="note" role="alert">▲ {{ record.settlement.draft_warning }}</p>
  </CaseDialog>
</template>
