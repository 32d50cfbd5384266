<script setup lang="ts">
// After a restore: what is missing, and what may have come back to life. It stands until the system administrator ends it.
import { api } from '../../shared/api'
import { dateTime } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { t, type Key } from './words'

const emit = defineEmits<{ done: [] }>()
const session = useSession()
const { data, problem, load } = useResource(() => api.get('/restore-review'))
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
    <p>{{ t('restored.lead', { time: dateTime(data.backup_at) }) }}</p>
    <ol>
      <li>
        <b>{{ t('restored.codes') }}</b>
        <span v-if="data.old_sheet">{{ t('restored.oldSheet') }}</span>
        <span v-else class="green">✓ {{ t('restored.newSheet') }}</span>
      </li>
      <li v-for="kind in data.revived.filter((r) => r.names.length)" :key="kind.id">
        <b>{{ t(`restored.${kind.id}` as Key) }}</b> {{ t(`restored.${kind.id}.todo` as Key) }}
        <p class="soft">{{ kind.names.join(t('restored.comma')) }}</p>
      </li>
      <li><b>{{ t('restored.erased') }}</b> {{ t('restored.erased.todo') }}</li>
      <li><b>{{ t('restored.numbers') }}</b> {{ t('restored.gap', { n: data.gap }) }}</li>
    </ol>
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    <el-popconfirm v-if="session.has('system_admin')" :title="t('restored.sure')" width="300" @confirm="finish">
      <template #reference><button type="button" class="btn" :disabled="busy">{{ t('restored.finish') }}</button></template>
    </el-popconfirm>
  </section>
</template>

<style scoped>
h2 { margin-bottom: 8px; }
ol { display: grid; gap: 6px; margin: 10px 0; padding-left: 22px; }
b { margin-right: 6px; }
</style>
