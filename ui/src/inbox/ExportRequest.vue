<script setup lang="ts">
// A request to export full values: the second person decides on it here, and whoever asked downloads the file.
import LoadState from '../kit/LoadState.vue'
import { api, download } from '../shared/api'
import { dateTime } from '../shared/format'
import { useResource, useTask } from '../shared/resource'
import { useWorkbench } from '../shared/stores/workbench'
import { t } from './words'

const props = defineProps<{ id: string; stamp: string }>()
const workbench = useWorkbench()
const path = () => ({ id: props.id })
const { data, problem, load } = useResource(() => api.get('/lists/full-exports/{id}', { path: path() }), [() => props.stamp])
const task = useTask()
const change = (request: () => Promise<unknown>) => task.run(async () => {
  await request()
  await workbench.load() // The row is gone, which closes the dialog.
})
const decide = (agree: boolean) => change(() => api.post('/lists/full-exports/{id}/decision', { path: path(), body: { agree } }))
const end = () => change(() => api.del('/lists/full-exports/{id}', { path: path() }))
const save = () => task.run(() => download(`/lists/full-exports/${props.id}/file`))
</script>

<template>
  <LoadState v-if="!data" :problem="problem" :rows="3" @retry="load" />
  <div v-else class="pile wrap">
    <p>{{ t('inbox.full.asked', { who: data.asked_by, at: dateTime(data.asked_at) }) }}</p>
    <p>{{ t('inbox.full.content', { title: data.title, content: data.content }) }}</p>
    <p>{{ t('inbox.full.reason', { reason: data.reason }) }}</p>
    <p v-if="data.accusations" class="note">▲ {{ t('inbox.full.accusations', { numbers: data.accusations.join(' ') }) }}</p>
    <p role="status"><b>{{ t(`inbox.full.${data.state}`, { who: data.decided_by ?? '', until: dateTime(data.until) }) }}</b></p>
    <p v-if="task.problem.value" class="error" role="alert">{{ task.problem.value }}</p>
    <p v-if="data.mine" class="row">
      <button v-if="data.state === 'agreed'" type="button" class="btn main" :disabled="task.busy.value" @click="save">
        {{ t('inbox.full.download') }}
      </button>
      <button type="button" class="btn" :disabled="task.busy.value" @click="end">{{ t('inbox.full.end') }}</button>
    </p>
    <p v-else-if="data.state === 'waiting'" class="row">
      <button type="button" class="btn main" :disabled="task.busy.value" @click="decide(true)">{{ t('inbox.full.agree') }}</button>
      <button type="button" class="btn" :disabled="task.busy.value" @click="decide(false)">{{ t('inbox.full.refuse') }}</button>
    </p>
  </div>
</template>
