<script setup lang="ts">
// The whole file of a matter: as one PDF, or as a package for another authority, whose
// receipt is waited for.
import FoldCard from '../../kit/FoldCard.vue'
import { reactive, ref } from 'vue'
import { api, download } from '../../shared/api'
import { date } from '../../shared/format'
import { useResource, useTask } from '../../shared/resource'
import type { components } from '../../shared/schema'
import PackagePassword from './PackagePassword.vue'
import { t } from './words'

type Schemas = components['schemas']

const props = defineProps<{ id: string }>()
const { data, load } = useResource(() => api.get('/handoffs', { query: { record: props.id } }), [() => props.id])
const { busy, problem, run } = useTask()
const offices = ['court', 'police', 'procuratorate', 'legal_aid'] as const
const form = ref<Schemas['NewHandoff']>()
const receipt = reactive({ of: '', number: '', digest: '' })
const tones = { sent: 'amber', received: 'green', returned: 'red', void: 'plain' }

/** The box keeps no password, so each download is given its own. */
const password = ref('')
const packing = ref('')
async function pack(id: string) {
  packing.value = id // If this download fails, its form stays open with the password.
  await download(`/handoffs/${id}/package`, password.value ? { password: password.value } : undefined)
  packing.value = password.value = ''
}
const handOff = () => run(async () => {
  const made = await api.post('/handoffs', { query: { record: props.id }, body: form.value })
  form.value = undefined
  await load()
  await pack(made.id)
})
const close = (outcome: Schemas['HandoffReceipt']['outcome']) => run(async () => {
  await api.post('/handoffs/{id}/receipt', { path: { id: receipt.of }, body: { outcome, number: receipt.number, digest: receipt.digest } })
  Object.assign(receipt, { of: '', number: '', digest: '' })
  await load()
})
</script>

<template>
  <FoldCard v-if="data && (data.may || data.items.length)" class="handoff" :title="t('wholeFile')" :open="data.items.length > 0">
    <div v-for="h in data.items" :key="h.id" class="pile">
      <p class="row">
        <span class="grow"><b>{{ h.office }}</b> <small class="soft num">{{ date(h.at) }} {{ h.receipt }}</small></span>
        <span class="tag" :class="tones[h.state]">{{ h.state_title }}</span>
        <template v-if="h.state === 'sent' && data.may">
          <button type="button" class="btn small" :disabled="busy" @click="packing = h.id">{{ t('package') }}</button>
          <button type="button" class="btn small" @click="receipt.of = h.id">{{ t('enterReceipt') }}</button>
        </template>
      </p>
      <form v-if="packing === h.id && h.state === 'sent'" class="pile" @submit.prevent="run(() => pack(h.id))">
        <PackagePassword v-model="password" />
        <p><button type="submit" class="btn main" :disabled="busy">{{ t('downloadPackage') }}</button></p>
      </form>
      <form v-if="receipt.of === h.id" class="pile" @submit.prevent="close('received')">
        <label class="field">{{ t('receiptNumber') }} <input v-model="receipt.number" maxlength="60"></label>
        <label class="field">{{ t('digest') }} <input v-model="receipt.digest" maxlength="64"></label>
        <p class="row">
          <button type="submit" class="btn main" :disabled="busy">{{ t('wasReceived') }}</button>
          <button type="button" class="btn" :disabled="busy" @click="close('returned')">{{ t('wasReturned') }}</button>
          <button type="button" class="btn" :disabled="busy" @click="close('void')">{{ t('void') }}</button>
        </p>
      </form>
    </div>
    <form v-if="form" class="pile" @submit.prevent="handOff">
      <p class="chips">
        <button v-for="to in offices" :key="to" type="button" class="btn" :aria-pressed="form.to === to" @click="form.to = to">
          {{ t(to) }}
        </button>
      </p>
      <label class="field">{{ t('office') }} <input v-model="form.office" required maxlength="60"></label>
      <label class="field">{{ t('why') }} <input v-model="form.why" required maxlength="500"></label>
      <PackagePassword v-model="password" />
      <p class="row">
        <button type="submit" class="btn main" :disabled="busy">{{ t('makePackage') }}</button>
        <button type="button" class="btn" @click="form = undefined">{{ t('common.cancel') }}</button>
      </p>
    </form>
    <p v-else-if="data.may" class="row">
      <button type="button" class="btn" :disabled="busy" @click="run(() => download(`/dossiers/${id}`))">{{ t('asPDF') }}</button>
      <button type="button" class="btn" @click="form = { to: 'court', office: '', why: '' }">{{ t('handOff') }}</button>
    </p>
    <p v-if="busy" class="soft" role="status">{{ t('binding') }}</p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </FoldCard>
</template>
