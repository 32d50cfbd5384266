<script setup lang="ts">
// The public reads how a matter goes, in words written for it; whoever has the same
// trouble follows the same matter. Somebody else approves it first.
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import type { RecordView } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ record: RecordView }>()
const reference = useReference()
const session = useSession()
const router = useRouter()
const { busy, problem, run } = useTask()
const open = ref(false)
const title = ref('')
const text = ref('')
const told = computed(() => props.record.links?.some((l) => l.relation === 'published'))
/** Approved texts are published in their own words. These are the states in which they may be, and the fields that they begin with. */
const texts: Record<string, { states: string[]; fields: string[] }> = {
  reference: { states: ['active'], fields: ['content'] },
  typical_case: { states: ['issued'], fields: ['facts', 'process', 'result', 'points', 'law'] },
  reply: { states: ['approved', 'closed'], fields: ['reply'] },
}
const own = computed(() => texts[props.record.kind])
const offered = computed(() => {
  const roles = reference.kind('notice')?.steps.find((s) => s.id === 'announce')?.roles
  if (told.value || !roles || props.record.restricted) return false
  if (own.value) return own.value.states.includes(props.record.state) && session.has(...roles)
  return props.record.portal?.may_announce && props.record.actions.length > 0 && session.has('duty_officer', 'leader')
})
function begin() {
  open.value = true
  if (!own.value) return
  title.value = props.record.title.slice(0, 80)
  text.value = own.value.fields.map((key) => props.record.fields[key]?.v).filter(Boolean).join('\n\n')
}
const announce = () => run(async () => {
  const { record } = await api.post('/records/{id}/public', {
    path: { id: props.record.id },
    body: { title: title.value, text: text.value },
  })
  await router.push(`/r/${record}`)
})
</script>

<template>
  <button v-if="offered && !open" type="button" class="card" @click="begin">
    <b>＋ {{ t(own ? 'publish' : 'tell') }}</b>
    <span class="soft">{{ t(own ? 'publishWhy' : 'tellWhy') }}</span>
  </button>
  <form v-else-if="offered" class="card" @submit.prevent="announce">
    <h2>{{ t(own ? 'publish' : 'tell') }}</h2>
    <p class="soft small">{{ t(own ? 'publishWhy' : 'noNames') }}</p>
    <div class="field">
      <label for="public-title">{{ t('subject') }}</label>
      <input id="public-title" v-model="title" required maxlength="80">
    </div>
    <div class="field">
      <label for="public-text">{{ t(own ? 'text' : 'progress') }}</label>
      <textarea id="public-text" v-model="text" rows="4" required maxlength="8000" />
    </div>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="row">
      <button type="submit" class="btn main" :disabled="busy">{{ t('askApproval') }}</button>
      <button type="button" class="btn" @click="open = false">{{ t('common.cancel') }}</button>
    </p>
  </form>
</template>

<style scoped>
button.card { display: grid; gap: 4px; border: 0; color: inherit; font: inherit; text-align: left; cursor: pointer; }
b { color: var(--brand); }
form { display: grid; gap: 10px; }
textarea { width: 100%; }
</style>
