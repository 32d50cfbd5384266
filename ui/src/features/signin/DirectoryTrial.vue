<script setup lang="ts">
// Tries one colleague against the directory as the form describes it, saved or not.
import { ref, watch } from 'vue'
import TextField from '../../forms/TextField.vue'
import { api, fieldErrors, type Answer } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { t } from './words'

const props = defineProps<{ ways: () => Answer<'/sign-in', 'get'>; edits: number }>()
const errors = defineModel<Record<string, string>>('errors', { required: true })
const username = ref('')
const password = ref('')
const verdict = ref<Answer<'/sign-in/trial', 'post'>>()
const { busy, problem, run } = useTask()
watch([username, () => props.edits], () => { verdict.value = undefined })

const tryIt = () => run(async () => {
  verdict.value = undefined
  errors.value = {}
  const body = { ways: props.ways(), username: username.value, password: password.value }
  verdict.value = await api.post('/sign-in/trial', { body }).catch((e: unknown) => {
    errors.value = fieldErrors(e)
    throw e
  })
  password.value = ''
})
const mark = (well: boolean) => (well ? '✓' : '▲')
const exists = () => ['accepted', 'found'].includes(verdict.value?.directory ?? '')
</script>

<template>
  <form class="card pile" @submit.prevent="tryIt">
    <h2>{{ t('trial') }}</h2>
    <p class="soft">{{ t('trialHint') }}</p>
    <div class="across">
      <TextField v-model="username" required :label="t('trialName')" :problem="errors.username" />
      <TextField v-model="password" type="password" :label="t('trialPassword')" />
    </div>
    <p><button type="submit" class="btn" :disabled="busy">{{ t('trial') }}</button></p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <div v-if="verdict" role="status">
      <p :class="exists() ? 'green' : 'error'">{{ mark(exists()) }} {{ t(`directory.${verdict.directory}`) }}</p>
      <p v-if="verdict.entry" class="soft">{{ t('trialEntry') }} <code>{{ verdict.entry }}</code></p>
      <p :class="verdict.account === 'ready' ? 'green' : 'error'">
        {{ mark(verdict.account === 'ready') }} {{ t(`account.${verdict.account}`) }}
      </p>
    </div>
  </form>
</template>

<style scoped src="./signin.css" />
