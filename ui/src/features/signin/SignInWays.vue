<script setup lang="ts">
// The rules for signing in, and the provider and the directory that may say who somebody is.
import { ref, watch } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api, fieldErrors, type Answer } from '../../shared/api'
import { useBasis } from '../../shared/basis'
import CountySetting from '../../shared/admin/CountySetting.vue'
import { useResource, useTask } from '../../shared/resource'
import TextField from '../../forms/TextField.vue'
import DirectoryTrial from './DirectoryTrial.vue'
import SignInRules from './SignInRules.vue'
import { t } from './words'

const ways = ref<Answer<'/sign-in', 'get'>>({})
const basis = useBasis(ways, (version) => api.get('/sign-in', { version }))
const { data: read, problem: unread, trace, load } = useResource(basis.load)
const { busy, problem, run } = useTask()
const errors = ref<Record<string, string>>({})
const saved = ref(false)
const searches = ref(false)
const edits = ref(0)
watch(ways, (now) => { searches.value = !!now.base })
const back = `${location.origin}/api/v1/session/provider/return`

/** Returns the settings without the way of finding people that is not chosen. */
function chosen() {
  if (!searches.value) return { ...ways.value, base: '' }
  if (ways.value.directory && !ways.value.base?.trim()) throw new Error((errors.value = { base: t('baseNeeded') }).base)
  return ways.value
}
function edited() {
  saved.value = false
  edits.value++
}
const save = () => run(async () => {
  errors.value = {}
  await basis.save(async (version) => { ways.value = await api.put('/sign-in', { body: chosen(), version }) }).catch((e: unknown) => {
    errors.value = fieldErrors(e)
    throw e
  })
  saved.value = true
})
</script>

<template>
  <PageHead :hint="t('pageHint')" />
  <SignInRules />
  <div v-if="!read" class="card"><LoadState :problem="unread" :trace="trace" @retry="load" /></div>
  <form v-else class="card pile" @submit.prevent="save" @input="edited">
    <p class="soft">{{ t('waysHint') }}</p>
    <CountySetting of="/sign-in" :after="ways" />
    <h2>OpenID Connect</h2>
    <div class="across">
      <TextField v-model="ways.provider" :label="t('providerName')" :problem="errors.provider" />
      <TextField v-model="ways.issuer" label="Issuer" example="https://" :problem="errors.issuer" />
    </div>
    <div class="across">
      <TextField v-model="ways.client" label="Client ID" :problem="errors.client" />
      <TextField v-model="ways.client_secret" type="password" :label="t('clientSecret')" />
    </div>
    <div class="across">
      <TextField v-model="ways.claim" :label="t('claim')" example="preferred_username" />
      <TextField v-model="ways.domain" :label="t('domain')" example="example.gov.cn" :problem="errors.domain" />
    </div>
    <p class="soft">{{ t('back') }} <code>{{ back }}</code></p>
    <h2>LDAP</h2>
    <TextField v-model="ways.directory" :label="t('server')" example="ldaps://" :problem="errors.directory" />
    <fieldset class="row" :aria-label="t('finding')">
      <label><input v-model="searches" type="radio" name="finding" :value="false"> {{ t('byPattern') }}</label>
      <label><input v-model="searches" type="radio" name="finding" :value="true"> {{ t('bySearch') }}</label>
    </fieldset>
    <template v-if="searches">
      <div class="across">
        <TextField v-model="ways.base" :label="t('base')" example="dc=example,dc=cn" :problem="errors.base" />
        <TextField v-model="ways.filter" :label="t('filter')" example="(uid={name})" :problem="errors.filter" />
      </div>
      <div class="across">
        <TextField v-model="ways.reader" :label="t('reader')" example="cn=fengqiao,dc=example,dc=cn" :problem="errors.reader" />
        <TextField v-model="ways.reader_password" type="password" :label="t('readerPassword')" :problem="errors.reader_password" />
      </div>
    </template>
    <TextField v-else v-model="ways.entry" :label="t('entry')" example="uid={name},ou=people,dc=example" :problem="errors.entry" />
    <label class="field">{{ t('root') }} <textarea v-model="ways.root" rows="3" placeholder="-----BEGIN CERTIFICATE-----" /></label>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="row">
      <button type="submit" class="btn main" :disabled="busy">{{ t('tryAndSave') }}</button>
      <b v-if="saved" class="green" role="status">✓ {{ t('saved') }}</b>
    </p>
  </form>
  <DirectoryTrial v-if="read && ways.directory" v-model:errors="errors" :ways="chosen" :edits="edits" />
</template>

<style scoped src="./signin.css" />
