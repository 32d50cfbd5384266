<script setup lang="ts">
// Whoever telephones or walks in gets the same receipt as at the portal. A firm gets one for its orders and notices.
import { computed, ref, watch } from 'vue'
import { api, type Answer } from '../../shared/api'
import { useTask } from '../../shared/resource'
import type { RecordView } from '../../shared/types'
import PromiseList from './PromiseList.vue'
import ReceiptSlip from './ReceiptSlip.vue'
import { t } from './words'

const props = defineProps<{ record: RecordView }>()
const emit = defineEmits<{ given: [] }>()
const given = ref<Answer<'/records/{id}/receipt', 'post'>>()
const notify = ref(false)
const replacing = ref(false)
const { busy, problem, run } = useTask()
const portal = computed(() => props.record.portal)
/** A slip has the promises too. */
const promises = computed(() => (given.value || portal.value?.slip ? [] : props.record.citizen?.promises ?? []))
const firm = computed(() => props.record.kind === 'site')
const give = () => run(async () => {
  given.value = await api.post('/records/{id}/receipt', { path: { id: props.record.id }, query: { notify: notify.value || undefined } })
  replacing.value = false
  emit('given')
})
watch(() => props.record.id, () => {
  given.value = undefined
  notify.value = replacing.value = false
})
</script>

<template>
  <ReceiptSlip v-if="given" :receipt="given" :record="record" />
  <section v-if="portal?.may_give || portal?.texted || promises.length || record.citizen?.texted" class="card giving">
    <div v-if="promises.length">
      <h2>{{ t('promised') }}</h2>
      <PromiseList :promises="promises" />
    </div>
    <p v-if="portal?.texted" class="soft small wrap">{{ t('linkTexted', { state: portal.texted }) }}</p>
    <p v-if="record.citizen?.texted" class="soft small wrap">{{ t('texted', { state: record.citizen.texted }) }}</p>
    <template v-if="portal?.may_give">
      <button v-if="portal.has_receipt && !replacing" type="button" class="btn link" @click="replacing = true">{{ t('replace') }}</button>
      <template v-else>
        <p class="soft small">{{ t(replacing ? 'lost' : firm ? 'whyFirm' : 'why') }}</p>
        <label v-if="record.citizen?.may_text" class="small"><input v-model="notify" type="checkbox"> {{ t('notify') }}</label>
        <p class="row">
          <button type="button" class="btn" :disabled="busy" @click="give">
            {{ t(replacing ? 'revoke' : firm ? 'giveFirm' : 'give') }}
          </button>
          <button v-if="replacing" type="button" class="btn link" @click="replacing = false">{{ t('common.cancel') }}</button>
        </p>
        <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      </template>
    </template>
  </section>
</template>

<style scoped>
.giving { display: grid; gap: 6px; justify-items: start; }
label { display: flex; gap: 6px; align-items: center; min-height: 28px; }
</style>
