<script setup lang="ts">
// Records the signatures of an agreement in which representatives sign for others.
import FieldInput from '../../forms/FieldInput.vue'
import type { Action, RecordView } from '../../shared/types'
import { represented } from './case'
import CaseDialog from './CaseDialog.vue'
import { useCaseForm } from './form'
import { useParties } from './parties'
import { t } from './words'

const props = defineProps<{ record: RecordView; action: Action }>()
const emit = defineEmits<{ done: [RecordView]; close: [] }>()
const form = useCaseForm(props.record, props.action, {
  fields: ['parties', 'authority_signed', 'mediator_signed', 'stamped', 'agreed_on'],
  values: { authority_signed: false, agreed_on: props.record.fields['documents/agreement/0/signed_on']?.v },
})
const { standing, named } = useParties(form)
const others = represented(props.record)
function signature(n: number) {
  const title = t('signed', { name: named([n]) })
  return form.field(`parties/${n}/signed`, true, { title: { zh: title, en: title } })
}
</script>

<template>
  <CaseDialog
    :form="form" :record="record" :title="action.title" :submit="action.title" @done="emit('done', $event)" @close="emit('close')"
  >
    <p class="note">{{ t('signedFor', { n: others.length }) }}</p>
    <div class="fields">
      <FieldInput class="whole" v-bind="form.field('authority_signed', true)" />
      <FieldInput v-for="n in standing.filter((n) => !others.includes(n))" :key="n" class="double" v-bind="signature(n)" />
    </div>
    <div class="fields">
      <FieldInput v-for="key in ['mediator_signed', 'stamped', 'agreed_on']" :key="key" v-bind="form.field(key, true)" />
    </div>
  </CaseDialog>
</template>
