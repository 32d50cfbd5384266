<script setup lang="ts">
// The last step, which may wait: the new box comes into its county. Only
// the system administrator may do that, whom the wizard has just named.
import { onBeforeUnmount, ref } from 'vue'
import { api, ApiError } from '../shared/api'
import EarlierBar from '../shared/EarlierBar.vue'
import { t } from '../shared/i18n'
import JoinForm from '../shared/JoinForm.vue'
import { useTask } from '../shared/resource'
import { useSession } from '../shared/stores/session'
import type { County } from '../shared/types'

const props = defineProps<{ username: string; password: string }>()
const session = useSession()
const county = ref<County | null>(null)
const { busy, problem, run } = useTask()
const every = 3_000 // ms, while earlier records go up
let timer = 0
onBeforeUnmount(() => clearTimeout(timer))
function follow(c: County) {
  county.value = c
  if (c.earlier_left) timer = window.setTimeout(() => run(async () => follow(await api.get('/county'))), every)
}
/** code is asked for if the administrator has meanwhile set up a second factor. */
const code = ref<string>()
const begin = () => run(async () => {
  const body = { username: props.username, password: props.password, code: code.value }
  session.signedIn(await api.post('/session', { body, anonymous: true }).catch((e: unknown) => {
    if (e instanceof ApiError && e.problem.code === 'code_required') code.value = ''
    throw e
  }))
})
</script>

<template>
  <section class="card county noprint">
    <h2>{{ t('setup.join') }}</h2>
    <template v-if="county">
      <p class="green" role="status">✓ {{ t('setup.joined') }}</p>
      <EarlierBar :county="county" />
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    </template>
    <JoinForm v-else-if="session.session" @joined="follow" />
    <template v-else>
      <p class="soft">{{ t('setup.joinLater') }}</p>
      <label v-if="code !== undefined" class="field">
        {{ t('sign.second') }} <input v-model="code" autocomplete="one-time-code" maxlength="32" @keydown.enter="begin">
      </label>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <p><button type="button" class="btn" :disabled="busy" @click="begin">{{ t('setup.joinNow') }}</button></p>
    </template>
  </section>
</template>

<style scoped>
.county { display: grid; gap: 10px; margin-top: 18px; }
</style>
