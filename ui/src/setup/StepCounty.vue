<script setup lang="ts">
// The last step, which may wait: the new box comes into its county. Only
// the system administrator may do that, whom the wizard has just named.
import { onBeforeUnmount, ref } from 'vue'
import { api } from '../shared/api'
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
const begin = () => run(async () => {
  session.signedIn(await api.post('/session', { body: { username: props.username, password: props.password }, anonymous: true }))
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
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <p><button type="button" class="btn" :disabled="busy" @click="begin">{{ t('setup.joinNow') }}</button></p>
    </template>
  </section>
</template>

<style scoped>
.county { display: grid; gap: 10px; margin-top: 18px; }
</style>
