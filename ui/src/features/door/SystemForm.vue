<script setup lang="ts">
// What a system may do. Only what belongs to the ticked uses is asked for.
import { computed, ref } from 'vue'
import CheckGroup from '../../kit/CheckGroup.vue'
import { api, fieldErrors } from '../../shared/api'
import { say } from '../../shared/i18n'
import { useTask } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { useReference } from '../../shared/stores/reference'
import LinesField from './LinesField.vue'
import OutColumns from './OutColumns.vue'
import { choosesKinds, outgoing, sources, uses, type Settings } from './presets'
import { useSystemSave } from './stored'
import BrokerFields from './BrokerFields.vue'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

type Schemas = components['schemas']

const props = defineProps<{
  settings: Settings
  list: Schemas['SystemList']
  sets: Schemas['DataSet'][]
  /** system is missing for a new one. */
  system?: Schemas['OtherSystem']
}>()
const emit = defineEmits<{ close: []; saved: [key?: Schemas['SystemKey']] }>()
const s = ref<Settings>({ kinds: [], sets: [], sends: '', ...JSON.parse(JSON.stringify(props.settings)) })
const errors = ref<Record<string, string>>({})
const { busy, problem, run } = useTask()
const reference = useReference()
const kinds = computed(() => reference.catalogue?.kinds.filter((k) => ['event', 'mediation', 'petition'].includes(k.family)) ?? [])
const may = (use: string) => s.value.may.includes(use)

const change = props.system && useSystemSave(props.system, s)
async function save() {
  if (!change) return emit('saved', await api.post('/systems', { body: s.value }))
  await change()
  emit('saved')
}
const submit = () => run(() => save().catch((e: unknown) => {
  errors.value = fieldErrors(e)
  throw e
}))
</script>

<template>
  <form class="card pile system" @submit.prevent="submit">
    <div class="across">
      <TextField v-model="s.name" :label="t('name')" :problem="errors.name" required />
      <TextField v-model="s.until" type="date" :label="t('until')" :problem="errors.until" required />
      <TextField v-model="s.pace" type="number" :label="t('pace')" :problem="errors.pace" required />
    </div>
    <fieldset>
      <legend>{{ t('may') }}</legend>
      <CheckGroup v-model="s.may" :choices="uses.map((use) => ({ value: use, text: t(use) }))" />
      <label v-if="may('alarms')" class="check"><input v-model="s.wakes_for_all" type="checkbox">{{ t('wakesForAll') }}</label>
    </fieldset>
    <div class="across">
      <label class="field">
        {{ t('sends') }}
        <select v-model="s.sends">
          <option value="">{{ t('nothing') }}</option>
          <option v-for="(word, what) in outgoing" :key="what" :value="what">{{ t(word) }}</option>
        </select>
      </label>
      <label v-if="may('tickets') || s.sends === 'answers'" class="field">
        {{ t('source') }}
        <select v-model="s.source" required>
          <option v-for="(word, code) in sources" :key="code" :value="code">{{ t(word) }}</option>
        </select>
      </label>
    </div>
    <fieldset v-if="choosesKinds(s)">
      <legend>{{ t('kinds') }}</legend>
      <CheckGroup v-model="s.kinds" :choices="kinds.map((k) => ({ value: k.id, text: say(k.title) }))" />
    </fieldset>
    <fieldset v-if="may('datasets')">
      <legend>{{ t('datasets') }}</legend>
      <CheckGroup v-model="s.sets" :choices="sets.map((set) => ({ value: set.id, text: set.title }))" />
    </fieldset>
    <div v-if="s.sends || may('tickets')" class="across">
      <TextField v-if="s.sends" v-model="s.address" :label="t('address')" example="https://" :problem="errors.address" />
      <TextField v-model="s.folder" :label="t('folder')" example="/srv/12345" :problem="errors.folder" />
    </div>
    <BrokerFields v-if="may('alarms')" v-model="s" :errors="errors" />
    <div v-if="may('calls')" class="across">
      <TextField v-model="s.sip_listen" :label="t('sipListen')" example="192.168.1.10:5060" :problem="errors.sip_listen" />
      <TextField v-model="s.sip_account" :label="t('sipAccount')" example="8009@192.168.1.2" :problem="errors.sip_account" />
      <TextField v-model="s.sip_auth_name" :label="t('sipAuthName')" />
      <TextField v-model="s.sip_password" type="password" :label="t('sipPassword')" />
    </div>
    <div class="across">
      <LinesField v-model="s.from" :label="t('from')" example="10.1.2.3" :problem="errors.from" />
    </div>
    <OutColumns
      v-if="s.sends" v-model="s.columns_out" :fields="list.fields_out" :usual="list.usual_out[s.sends]" :problem="errors.columns_out"
    />
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="row">
      <button type="submit" class="btn main" :disabled="busy">{{ t('save') }}</button>
      <button type="button" class="btn" @click="emit('close')">{{ t('common.cancel') }}</button>
    </p>
  </form>
</template>

<style scoped src="./door.css" />
