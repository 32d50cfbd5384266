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
const offered = computed(() =>
  !told.value && props.record.kind === 'event' && props.record.actions.length > 0 && session.has('duty_officer', 'leader') &&
  !props.record.restricted && reference.kind('notice')?.steps.some((s) => s.id === 'announce'),
)
const announce = () => run(async () => {
  const { record } = await api.post('/records/{id}/public', {
    path: { id: props.record.id },
    body: { title: title.value, text: text.value },
  })
  await router.push(`/r/${record}`)
})
</script>

<template>
  <button v-if="offered && !open" type="button" class="card" @click="open = true">
    <b>＋ {{ t('tell') }}</b>
    <span class="soft">{{ t('tellWhy') }}</span>
  </button>
  <form v-else-if="offered" class="card" @submit.prevent="announce">
    <h2>{{ t('tell') }}</h2>
    <p class="soft small">{{ t('noNames') }}</p>
    <div class="field">
      <label for="public-title">{{ t('subject') }}</label>
      <input id="public-title" v-model="title" required maxlength="80">
    </div>
    <div class="field">
      <label for="public-text">{{ t('progress') }}</label>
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
