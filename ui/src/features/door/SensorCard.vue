<script setup lang="ts">
// What a device said last; beside its event, the plan and the warning that it proposes.
import { useRouter } from 'vue-router'
import { api } from '../../shared/api'
import { shortTime } from '../../shared/format'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import type { RecordView } from '../../shared/types'
import SensorCurve from './SensorCurve.vue'
import SensorNotes from './SensorNotes.vue'
import { t } from './words'

const props = defineProps<{ record: RecordView }>()
const router = useRouter()
const session = useSession()
const workbench = useWorkbench()
const query = () => ({ record: props.record.id })
const { data } = useResource(() => api.get('/sensors/state', { query: query() }), [() => props.record.id, () => workbench.tick])
const { busy, problem, run } = useTask()
const warn = () => run(async () => { await router.push(`/r/${(await api.post('/sensors/warnings', { query: query() })).record}`) })
</script>

<template>
  <section v-if="data" class="card pile">
    <h2>{{ data.title }}</h2>
    <p>
      <b v-if="data.reading" class="num reading">{{ data.reading }}</b>
      <span class="soft">{{ data.heard_at ? t('heardAt', { time: shortTime(data.heard_at) }) : t('notHeard') }}</span>
    </p>
    <p v-if="data.current && data.current.title !== record.title"><b>{{ data.current.title || t('warningOver') }}</b></p>
    <SensorNotes :sensor="data" />
    <SensorCurve v-if="data.curve" :curve="data.curve" :title="data.title" />
    <p v-if="session.runsDesk && (data.plan || data.current?.colour)" class="row">
      <RouterLink v-if="data.response" class="btn main" :to="`/r/${data.response}`">{{ t('responseRuns') }}</RouterLink>
      <RouterLink
        v-if="data.plan" class="btn" :class="{ main: !data.response }"
        :to="{ path: '/new/incident', query: { from: record.id, plan: data.plan, level: data.warning } }"
      >
        {{ t(data.response ? 'anotherResponse' : 'proposedPlan', { plan: data.plan_title ?? '' }) }}
      </RouterLink>
      <RouterLink v-if="data.notice" class="btn" :to="`/r/${data.notice}`">{{ t('openWarning') }}</RouterLink>
      <button v-else-if="data.current?.colour" type="button" class="btn" :disabled="busy" @click="warn">{{ t('draftWarning') }}</button>
    </p>
    <p v-if="session.runsDesk && data.current?.colour" class="soft">{{ t('portalFollows') }}</p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </section>
</template>

<style scoped>
.reading { margin-right: 12px; font-size: 28px; }
.row { flex-wrap: wrap; }
a.btn { display: inline-flex; align-items: center; text-decoration: none; }
</style>
