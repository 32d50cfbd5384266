<script setup lang="ts">
// The provider and the directory that may say who somebody is.
import { ref } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api, fieldErrors, type Answer } from '../../shared/api'
import CountySetting from '../../shared/admin/CountySetting.vue'
import { useResource, useTask } from '../../shared/resource'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

const ways = ref<Answer<'/sign-in', 'get'>>({})
const { data: read, problem: unread, trace, load } = useResource(async () => (ways.value = await api.get('/sign-in')))
const { busy, problem, run } = useTask()
const errors = ref<Record<string, string>>({})
const saved = ref(false)
const back = `${location.origin}/api/v1/session/provider/return`

const save = () => run(async () => {
  errors.value = {}
  ways.value = await api.put('/sign-in', { body: ways.value }).catch((e: unknown) => {
    errors.value = fieldErrors(e)
    throw e
  })
  saved.value = true
})
</script>

<template>
  <PageHead :hint="t('waysHint')" />
  <div v-if="!read" class="card"><LoadState :problem="unread" :trace="trace" @retry="load" /></div>
  <form v-else class="card pile" @submit.prevent="save" @input="saved = false">
    <CountySetting of="/sign-in" :after="ways" />
    <h2>OpenID Connect</h2>
    <div class="across">
      <TextField v-model="ways.provider" :label="t('providerName')" :problem="errors.provider" />
      <TextField v-model="ways.issuer" label="Issuer" example="https://" :problem="errors.issuer" />
      <TextField v-model="ways.claim" :label="t('claim')" example="preferred_username" />
    </div>
    <div class="across">
      <TextField v-model="ways.client" label="Client ID" :problem="errors.client" />
      <TextField v-model="ways.client_secret" type="password" :label="t('clientSecret')" />
    </div>
    <p class="soft">{{ t('back') }} <code>{{ back }}</code></p>
    <h2>LDAP</h2>
    <div class="across">
      <TextField v-model="ways.directory" :label="t('server')" example="ldaps://" :problem="errors.directory" />
      <TextField v-model="ways.entry" :label="t('entry')" example="uid={name},ou=people,dc=example" :problem="errors.entry" />
    </div>
    <label class="field">{{ t('root') }} <textarea v-model="ways.root" rows="3" placeholder="-----BEGIN CERTIFICATE-----" /></label>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="row">
      <button type="submit" class="btn main" :disabled="busy">{{ t('tryAndSave') }}</button>
      <b v-if="saved" class="green" role="status">✓ {{ t('saved') }}</b>
    </p>
  </form>
</template>

<style scoped src="./door.css" />
