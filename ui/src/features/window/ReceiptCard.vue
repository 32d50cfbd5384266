<script setup lang="ts">
// Whoever telephones or walks in gets the same receipt as at the portal. A firm gets one for its orders and notices.
import { computed, ref } from 'vue'
import { api, type Answer } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import type { RecordView } from '../../shared/types'
import PromiseList from './PromiseList.vue'
import ReceiptSlip from './ReceiptSlip.vue'
import { t } from './words'

const props = defineProps<{ record: RecordView }>()
const emit = defineEmits<{ given: [] }>()
const reference = useReference()
const session = useSession()
const given = ref<Answer<'/records/{id}/receipt', 'post'>>()
const notify = ref(false)
const { busy, problem, run } = useTask()
const stepOf = (id: string) => reference.kind(props.record.kind)?.steps.find((s) => s.id === id)
const firm = computed(() => props.record.kind === 'site')
const givers = computed(() => {
  const roles = stepOf('answer')?.roles
  if (roles) return props.record.sight === 'team' ? roles : []
  return firm.value ? stepOf('amend')?.roles ?? [] : ['duty_officer', 'leader']
})
const offered = computed(() => stepOf('give_receipt') && session.has(...givers.value))
const followed = computed(() => props.record.fields.followed?.v || props.record.timeline.some((e) => e.step === 'give_receipt'))
const give = () => run(async () => {
  given.value = await api.post('/records/{id}/receipt', { path: { id: props.record.id }, query: { notify: notify.value || undefined } })
  emit('given')
})
</script>

<template>
  <ReceiptSlip v-if="given" :receipt="given" :record="record" />
  <template v-else>
    <section v-if="record.citizen?.promises.length" class="card">
      <h2>{{ t('promised') }}</h2>
      <PromiseList :promises="record.citizen.promises" />
    </section>
    <p v-if="record.citizen?.texted" class="card wrap">{{ t('texted', { state: record.citizen.texted }) }}</p>
    <div v-if="offered" class="card giving">
      <button type="button" :disabled="busy" @click="give">
        <b>＋ {{ t(followed ? 'replace' : firm ? 'giveFirm' : 'give') }}</b>
        <span class="soft">{{ problem || t(followed ? 'lost' : firm ? 'whyFirm' : 'why') }}</span>
      </button>
      <label v-if="record.citizen?.may_text" class="small"><input v-model="notify" type="checkbox"> {{ t('notify') }}</label>
    </div>
  </template>
</template>

<style scoped>
.giving { display: grid; gap: 6px; }
button { display: grid; gap: 4px; padding: 0; border: 0; background: none; }
button { color: inherit; font: inherit; text-align: left; cursor: pointer; }
b { color: var(--brand); }
label { display: flex; gap: 6px; align-items: center; min-height: 28px; }
</style>
