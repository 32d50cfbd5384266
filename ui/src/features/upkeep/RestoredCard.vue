<script setup lang="ts">
// After a restore: what is missing, and what may have come back to life. It stands until the system administrator ends it.
import { computed } from 'vue'
import ConfirmButton from '../../kit/ConfirmButton.vue'
import { api } from '../../shared/api'
import { dateTime } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import RestoredQuestion from './RestoredQuestion.vue'
import { t, type Key } from './words'

const emit = defineEmits<{ done: [] }>()
const session = useSession()
const { data, problem, load } = useResource(() => api.get('/restore-review'))
const asked = computed(() =>
  (data.value?.revived ?? []).flatMap((kind) => (kind.ids ?? []).map((id, i) => ({ kind: kind.id, id, name: kind.names[i]! }))))
const waits = computed(() => asked.value.length > 0 && !data.value?.caught_up)
const { busy, problem: refused, run } = useTask()
const finish = () => run(async () => {
  await api.del('/restore-review')
  await load()
  emit('done')
})
</script>

<template>
  <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  <section v-else-if="data?.open" id="restored" class="card">
    <h2>{{ t('restored.title') }}</h2>
    <p>{{ t(data.caught_up ? 'restored.caughtUp' : 'restored.lead', { time: dateTime(data.backup_at) }) }}</p>
    <details v-if="asked.length" :open="waits">
      <summary>{{ t('restored.question') }}</summary>
      <p v-if="waits">{{ t('restored.until') }}</p>
      <RestoredQuestion :items="asked" @changed="load" />
    </details>
    <ol>
      <li><b>{{ t('restored.sheet') }}</b> {{ t(data.old_sheet ? 'restored.oldSheet' : 'restored.newSheet') }}</li>
      <li v-for="kind in data.revived.filter((r) => r.names.length && !r.ids)" :key="kind.id">
        <b>{{ t(`restored.${kind.id}` as Key) }}</b> {{ t(`restored.${kind.id}.todo` as Key) }}
        <p class="soft">{{ kind.names.join(t('restored.comma')) }}</p>
      </li>
      <li><b>{{ t('restored.erased') }}</b> {{ t('restored.erased.todo') }}</li>
      <li><b>{{ t('restored.numbers') }}</b> {{ t('restored.gap', { n: data.gap }) }}</li>
    </ol>
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    <ConfirmButton
      v-if="session.has('system_admin') && !waits" :disabled="busy" :text="t('restored.finish')" :question="t('restored.sure')"
      @confirm="finish"
    />
  </section>
</template>

<style scoped>
h2 { margin-bottom: 8px; }
ol { display: grid; gap: 6px; margin: 10px 0; padding-left: 22px; }
details { margin: 10px 0; }
summary { font-weight: 600; cursor: pointer; }
b { margin-right: 6px; }
</style>
