<script setup lang="ts">
// Joins the county with the wizard's token, as the system administrator who was just named, and shows what comes from there.
import { onBeforeUnmount, onMounted, ref } from 'vue'
import { api } from '../shared/api'
import JoinForm from '../shared/JoinForm.vue'
import { useTask } from '../shared/resource'
import { useSession } from '../shared/stores/session'
import { t } from './words'

const props = defineProps<{ token: string; organisation: string; username: string; password: string }>()
const name = defineModel<string>('name', { required: true })
const session = useSession()
const joined = ref(false)
const villages = ref(0)
const { busy, problem, run } = useTask()
const every = 1_500 // ms
let timer = 0
let shown = true
onBeforeUnmount(() => {
  shown = false
  clearTimeout(timer)
})

async function follow() {
  joined.value = true
  await run(async () => {
    const { items } = await api.get('/organisations')
    name.value = items.find((o) => o.code === props.organisation)?.name ?? name.value
    villages.value = items.filter((o) => o.level === 'village' && o.parent === props.organisation).length
  })
  if (shown && (!villages.value || name.value === props.organisation)) timer = window.setTimeout(follow, every)
}
onMounted(async () => {
  const done = await run(async () => {
    session.signedIn(await api.post('/session', { body: { username: props.username, password: props.password }, anonymous: true }))
    await api.post('/county/join', { body: { token: props.token } })
    return true
  })
  if (done) await follow()
})
</script>

<template>
  <section class="card progress noprint">
    <template v-if="joined">
      <p class="green" role="status">✓ {{ t('setup.joined') }}</p>
      <p>{{ t('first.villages', { name, n: villages }) }}</p>
    </template>
    <p v-else-if="busy" role="status">{{ t('first.joining') }}</p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <template v-if="problem && !joined">
      <p>{{ t('first.notJoined') }}</p>
      <JoinForm v-if="session.session" @joined="follow" />
    </template>
  </section>
</template>

<style scoped>
.progress { display: grid; gap: 8px; margin-bottom: 14px; }
@media print {
  .noprint { display: none; }
}
</style>
