<script setup lang="ts">
// Sets up an authenticator app ("enrol"), or only draws new recovery codes ("codes"). Both end with the codes, shown once.
import { onMounted, ref } from 'vue'
import { api, ApiError, type Answer } from '../api'
import { copyTextOf } from '../copy'
import QrCode from '../QrCode.vue'
import { useTask } from '../resource'
import { t } from './words'

const props = defineProps<{ task: string }>()
const emit = defineEmits<{ done: []; stale: [why: string] }>()
const enrolment = ref<Answer<'/session/second-factor/secret', 'post'>>()
const code = ref('')
const codes = ref<string[]>([])
const kept = ref(false)
const copyable = ref<HTMLElement>()
const copied = ref<boolean>()
const { busy, problem, run } = useTask()

/** The requests are anonymous, since the panel that they would wait for may be the one that shows this form. */
const ask = (request: () => Promise<void>) => run(() => request().catch((e: unknown) => {
  const stale = e instanceof ApiError && ['sign_in_again', 'session_expired', 'csrf'].includes(e.problem.code)
  if (!stale) throw e
  emit('stale', e.message)
}))
const begin = () => ask(async () => {
  if (props.task === 'codes') codes.value = (await api.post('/session/second-factor/recovery-codes', { anonymous: true })).codes
  else enrolment.value = await api.post('/session/second-factor/secret', { anonymous: true })
})
const confirm = () => ask(async () => {
  codes.value = (await api.post('/session/second-factor', { body: { code: code.value }, anonymous: true })).codes
  copied.value = undefined
})
const copy = () => { copied.value = copyTextOf(copyable.value!) }
onMounted(begin)
</script>

<template>
  <form v-if="codes.length" class="factor" @submit.prevent="emit('done')">
    <h2>{{ t('factor.codes') }}</h2>
    <p>{{ t('factor.codesHint') }}</p>
    <ul ref="copyable" class="codes">
      <li v-for="one in codes" :key="one"><code>{{ one }}</code></li>
    </ul>
    <p class="row">
      <button type="button" class="btn small" @click="copy">{{ t('factor.copy') }}</button>
      <span v-if="copied !== undefined" role="status">{{ t(copied ? 'factor.copied' : 'factor.notCopied') }}</span>
    </p>
    <label class="row kept"><input v-model="kept" type="checkbox"> {{ t('factor.kept') }}</label>
    <button type="submit" class="btn main" :disabled="!kept">{{ t('factor.done') }}</button>
  </form>
  <form v-else-if="enrolment" class="factor" @submit.prevent="confirm">
    <p>{{ t('factor.scan') }}</p>
    <QrCode class="qr" :rows="enrolment.qr" :label="t('factor.qr')" />
    <p class="soft small">{{ t('factor.type') }}</p>
    <code ref="copyable" class="secret">{{ enrolment.secret }}</code>
    <p class="row">
      <button type="button" class="btn small" @click="copy">{{ t('factor.copy') }}</button>
      <span v-if="copied !== undefined" role="status">{{ t(copied ? 'factor.copied' : 'factor.notCopied') }}</span>
    </p>
    <div class="field">
      <label for="factor-code">{{ t('factor.code') }}</label>
      <input id="factor-code" v-model="code" inputmode="numeric" autocomplete="one-time-code" required maxlength="12">
    </div>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <button type="submit" class="btn main" :disabled="busy">{{ t('factor.confirm') }}</button>
  </form>
  <div v-else-if="problem" class="factor">
    <p class="error" role="alert">{{ problem }}</p>
    <button type="button" class="btn" @click="begin">{{ t('common.retry') }}</button>
  </div>
  <p v-else class="soft" aria-busy="true">{{ t('common.loading') }}</p>
</template>

<style scoped>
.factor { display: grid; grid-template-columns: minmax(0, 1fr); gap: 10px; }
.qr { width: 180px; justify-self: center; }
.secret { overflow-wrap: anywhere; user-select: all; }
.codes { margin: 0; padding: 0; list-style: none; font-size: 17px; line-height: 1.6; text-align: center; }
.kept { min-height: 44px; }
</style>
