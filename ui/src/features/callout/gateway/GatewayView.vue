<script setup lang="ts">
// Where messages, calls and group posts go, and a trial of each.
import { computed, ref } from 'vue'
import TextField from '../../../forms/TextField.vue'
import LoadState from '../../../kit/LoadState.vue'
import PageHead from '../../../kit/PageHead.vue'
import { api, fieldErrors } from '../../../shared/api'
import { useBasis } from '../../../shared/basis'
import CountySetting from '../../../shared/admin/CountySetting.vue'
import { useResource, useTask } from '../../../shared/resource'
import { formOf, none, settingsOf, ways, type Way } from './presets'
import ProviderFields from './ProviderFields.vue'
import TrialStates from './TrialStates.vue'
import { t } from './words'

type Trial = Way | 'citizen'
const form = ref(formOf({ sms: {}, voice: {} }))
const basis = useBasis(form, async (version) => formOf(await api.get('/gateway', { version })))
const { data: read, problem: unread, trace, load } = useResource(basis.load)
const { busy, problem, run } = useTask()
const errors = ref<Record<string, string>>({})
const marked = computed(() => Object.keys(errors.value).some((field) => field.includes('/') || field === 'root'))
const phone = ref('')
const done = ref('')
const answer = ref('')
const countys = ref(false) // The county's gateway applies, so a trial of a message or a call goes through that and saves nothing.
const throughCounty = (trial: Trial) => countys.value && trial !== 'group'
const trials = computed(() => {
  const { providers } = form.value
  const usable: Trial[] = ways.filter((way) => throughCounty(way) || providers[way].preset !== none)
  return providers.sms.citizen && !countys.value ? [...usable, 'citizen' as const] : usable
})

const save = (trial?: Trial) => run(async () => {
  done.value = answer.value = ''
  errors.value = {}
  try {
    if (!trial || !throughCounty(trial)) {
      await basis.save(async (version) => { form.value = formOf(await api.put('/gateway', { body: settingsOf(form.value), version })) })
    }
    if (trial) {
      const body = { way: trial === 'citizen' ? ('sms' as const) : trial, citizen: trial === 'citizen', phone: phone.value }
      answer.value = (await api.post('/gateway/trial', { body })).answer
    }
  } catch (e) {
    errors.value = fieldErrors(e)
    throw e
  }
  if (!trial) done.value = t('saved')
})
</script>

<template>
  <PageHead :hint="t('hint')" />
  <div v-if="!read" class="card"><LoadState :problem="unread" :trace="trace" @retry="load" /></div>
  <form v-else class="card pile" @submit.prevent="save()" @input="done = ''">
    <CountySetting of="/gateway" :after="form" @applies="countys = $event" />
    <ProviderFields v-for="w in ways" :key="w" v-model="form.providers[w]" :way="w" :errors="errors" />
    <details :open="!!(read.replies || read.root || errors.root)">
      <summary>{{ t('more') }}</summary>
      <div class="pile">
        <label class="row"><input v-model="form.replies" type="checkbox"> {{ t('replies') }}</label>
        <label class="field">
          {{ t('root') }} <textarea v-model="form.root" rows="2" placeholder="-----BEGIN CERTIFICATE-----" :aria-invalid="!!errors.root" />
          <small v-if="errors.root" class="error">{{ errors.root }}</small>
        </label>
      </div>
    </details>
    <TextField v-if="trials.length" v-model="phone" class="phone" type="tel" :label="t('trialPhone')" :problem="errors.phone" />
    <p class="row">
      <button type="submit" class="btn main" :disabled="busy">{{ t('form.save') }}</button>
      <button v-for="trial in trials" :key="trial" type="button" class="btn" :disabled="busy" @click="save(trial)">
        {{ t(`try.${trial}`) }}
      </button>
      <b v-if="done" class="green" role="status">✓ {{ done }}</b>
    </p>
    <p v-if="problem" class="error wrap" role="alert">{{ marked ? t('marked') : problem }}</p>
    <p v-if="answer" class="soft">{{ t('answer') }} <code>{{ answer }}</code></p>
    <TrialStates :busy="busy" />
  </form>
</template>

<style scoped src="../../door/door.css" />
<style scoped>
.phone { max-width: 420px; }
details > .pile { margin-top: 12px; }
</style>
