<script setup lang="ts">
// The notice of rights and the identity check, until their papers are filed. They are never ticked in advance.
import FieldInput from '../../forms/FieldInput.vue'
import { itemsOf } from '../../shared/group'
import { ownField, type CaseForm } from './form'
import { chinese, t } from './words'

const props = defineProps<{ form: CaseForm; required: boolean }>()
const { record, input } = props.form
const filed = (type: string) => (record.documents ?? []).filter((d) => d.type === type && !d.void)
const scanned = (type: string) => record.files.some((f) => f.document === type)
// A party who came later has had neither.
const told = filed('rights_notice').reduce((n, d) => {
  const shared = chinese.allParties.exec(record.fields[`documents/rights_notice/${d.n}/signed_by`]?.full ?? '')
  return shared ? Number(shared[1]) : n + 1
}, 0)
const everybodyTold = told >= itemsOf('parties', Object.keys(record.fields)).length
const asks = (type: string) => !scanned(type) && (!filed(type).length || !everybodyTold)
const needs = (type: string) => props.required && !filed(type).length
</script>

<template>
  <div class="fields">
    <FieldInput
      v-if="asks('rights_notice')" class="double" v-bind="input(ownField('rights_told', 'bool', t('rightsTold')), needs('rights_notice'))"
    />
    <FieldInput
      v-if="asks('identity_proof')" class="double"
      v-bind="input(ownField('identity_checked', 'bool', t('identityChecked')), needs('identity_proof'))"
    />
  </div>
</template>
