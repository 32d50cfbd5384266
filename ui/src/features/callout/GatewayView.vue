<script setup lang="ts">
// Where messages and calls go, and a trial of it.
import { ref } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api, fieldErrors, type Answer } from '../../shared/api'
import CountySetting from '../../shared/admin/CountySetting.vue'
import { useResource, useTask } from '../../shared/resource'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

const ways = ['sms', 'voice'] as const
const schemes = 'https://…  smtp://…'
const gateway = ref<Answer<'/gateway', 'get'>>({ sms: {}, voice: {} })
const { data: read, problem: unread, trace, load } = useResource(async () => (gateway.value = await api.get('/gateway')))
const { busy, problem, run } = useTask()
const errors = ref<Record<string, string>>({})
const phone = ref('')
const done = ref('')
const countys = ref(false) // the county's gateway applies, so a trial goes through that and saves nothing

const save = (way?: (typeof ways)[number]) => run(async () => {
  done.value = ''
  errors.value = {}
  try {
    if (!way || !countys.value) gateway.value = await api.put('/gateway', { body: gateway.value })
    if (way) await api.post('/gateway/trial', { body: { way, phone: phone.value } })
  } catch (e) {
    errors.value = fieldErrors(e)
    throw e
  }
  done.value = t(way ? 'left' : 'saved')
})
</script>

<template>
  <PageHead :hint="t('gatewayHint')" />
  <div v-if="!read" class="card"><LoadState :problem="unread" :trace="trace" @retry="load" /></div>
  <form v-else class="card pile" @submit.prevent="save()" @input="done = ''">
    <CountySetting of="/gateway" :after="gateway" @applies="countys = $event" />
    <template v-for="w in ways" :key="w">
      <h2>{{ t(`way.${w}`) }}</h2>
      <div class="across">
        <TextField v-model="gateway[w].address" :label="t('address')" :example="schemes" :problem="errors[`${w}/address`]" />
        <TextField v-model="gateway[w].template" :label="t('template')" :problem="errors[`${w}/template`]" />
      </div>
    </template>
    <h2>{{ t('both') }}</h2>
    <div class="across">
      <TextField v-model="gateway.user" :label="t('user')" />
      <TextField v-model="gateway.secret" type="password" :label="t('secret')" />
      <TextField v-model="gateway.from" :label="t('from')" :problem="errors.from" />
      <TextField v-model="gateway.success" :label="t('success')" />
    </div>
    <label class="row"><input v-model="gateway.replies" type="checkbox"> {{ t('replies') }}</label>
    <label class="field">{{ t('root') }} <textarea v-model="gateway.root" rows="2" placeholder="-----BEGIN CERTIFICATE-----" /></label>
    <div class="across"><TextField v-model="phone" type="tel" :label="t('trialPhone')" :problem="errors.phone" /></div>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="row">
      <button type="submit" class="btn main" :disabled="busy">{{ t('form.save') }}</button>
      <button v-for="w in ways" :key="w" type="button" class="btn" :disabled="busy || !(countys || gateway[w].address)" @click="save(w)">
        {{ t(`try.${w}`) }}
      </button>
      <b v-if="done" class="green" role="status">✓ {{ done }}</b>
    </p>
  </form>
</template>

<style scoped src="../door/door.css" />
