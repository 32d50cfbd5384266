<script setup lang="ts">
// One's own second factor: set it up, move it to another phone, replace the recovery codes, or turn it off.
import { ref } from 'vue'
import { api, ApiError } from '../../shared/api'
import FactorSetup from '../../shared/factor/FactorSetup.vue'
import { signOut } from '../../shared/person'
import { useResource, useTask } from '../../shared/resource'
import { t } from './words'

const emit = defineEmits<{ changed: [] }>()
const { data, problem: unread, load } = useResource(() => api.get('/session/second-factor'))
const task = ref<'' | 'enrol' | 'codes'>('')
/** stale says why the person must sign in again first. */
const stale = ref('')
const { busy, problem, run } = useTask()

async function finish(why = '') {
  stale.value = why
  await load()
  task.value = ''
  emit('changed')
}
const turnOff = () => run(() => api.del('/session/second-factor').then(() => finish(), (e: unknown) => {
  if (!(e instanceof ApiError) || e.problem.code !== 'sign_in_again') throw e
  stale.value = e.message
}))
</script>

<template>
  <section class="card factor-card">
    <h2>{{ t('factor') }}</h2>
    <template v-if="task">
      <FactorSetup :task="task" @done="finish()" @stale="finish" />
      <p v-if="task === 'enrol'"><button type="button" class="btn link" @click="finish()">{{ t('common.back') }}</button></p>
    </template>
    <template v-else-if="data">
      <p v-if="data.on" class="green">✓ {{ t('factorOn', { n: data.recovery_codes }) }}</p>
      <p v-else class="soft">{{ t('factorOff') }}</p>
      <p v-if="data.required" class="soft">{{ t('factorRequired') }}</p>
      <template v-if="stale">
        <p class="note" role="alert">{{ stale }}</p>
        <p><button type="button" class="btn main" @click="run(signOut)">{{ t('signInAgain') }}</button></p>
      </template>
      <p v-else-if="data.on" class="row">
        <button type="button" class="btn" @click="task = 'enrol'">{{ t('newPhone') }}</button>
        <button type="button" class="btn" @click="task = 'codes'">{{ t('newCodes') }}</button>
        <button v-if="!data.required" type="button" class="btn danger" :disabled="busy" @click="turnOff">{{ t('turnOff') }}</button>
      </p>
      <p v-else><button type="button" class="btn main" @click="task = 'enrol'">{{ t('setUp') }}</button></p>
    </template>
    <p v-if="problem || unread" class="error" role="alert">{{ problem || unread }}</p>
  </section>
</template>

<style scoped>
.row { flex-wrap: wrap; }
</style>
