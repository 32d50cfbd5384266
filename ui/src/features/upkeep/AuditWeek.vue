<script setup lang="ts">
// What was unusual in one week. A name leads to that person's entries.
import { ref } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import { api } from '../../shared/api'
import { useResource, useTask } from '../../shared/resource'
import { t } from './words'

const props = defineProps<{ box: string; round: number }>()
const emit = defineEmits<{ show: [{ actor?: string; action?: string; from: string; to: string }] }>()
const shifted = (day: string, days: number) => new Date(Date.parse(day) + days * 24 * 3600_000).toISOString().slice(0, 10)
const weekOf = (day?: string) => api.get('/audit/week', { query: { box: props.box || undefined, day } })

/** The page begins with last week while that has something that nobody reviewed. */
async function weekThatWaits() {
  const running = await weekOf()
  const last = await weekOf(shifted(running.first, -7))
  return last.lines.length && !last.reviewed ? last : running
}
const chosen = ref('')
const { data: week, problem, trace, busy, load } = useResource(
  () => (chosen.value ? weekOf(chosen.value) : weekThatWaits()), [chosen, () => props.round],
)
const reviewing = useTask()
const review = (day: string) => reviewing.run(async () => {
  await api.post('/audit/week/review', { body: { box: props.box, day } })
  chosen.value = day
  await load()
})
</script>

<template>
  <section class="card week">
    <LoadState v-if="!week" :problem="problem" :trace="trace" :rows="2" @retry="load" />
    <template v-else>
      <div class="row">
        <h2>{{ t('week.title', { first: week.first, last: week.last }) }}</h2>
        <span class="soft grow">{{ week.over ? week.reviewed : t('week.running') }}</span>
        <span class="row noprint">
          <button
            v-if="week.over && !week.reviewed" type="button" class="btn small" :disabled="busy || reviewing.busy.value"
            @click="review(week.first)"
          >
            {{ t('week.review') }}
          </button>
          <button type="button" class="btn small" @click="chosen = shifted(week.first, -7)">{{ t('week.before') }}</button>
          <button type="button" class="btn small" :disabled="!week.over" @click="chosen = shifted(week.first, 7)">
            {{ t('week.after') }}
          </button>
        </span>
      </div>
      <p v-if="reviewing.problem.value" class="error" role="alert">{{ reviewing.problem.value }}</p>
      <ul v-if="week.lines.length">
        <li v-for="line in week.lines" :key="line.text" class="row">
          <span>{{ line.text }}</span>
          <button
            v-for="doer in line.by" :key="doer.actor ?? doer.name" type="button" class="btn link"
            @click="emit('show', { actor: doer.actor, action: line.action, from: week.first, to: week.last })"
          >
            {{ t('week.doer', { name: doer.name, n: doer.count }) }}
          </button>
          <span v-if="line.others" class="soft">{{ t('week.others', { n: line.others }) }}</span>
        </li>
      </ul>
      <p v-else class="soft">{{ t('week.none') }}</p>
    </template>
  </section>
</template>

<style scoped>
.week { display: grid; grid-template-columns: minmax(0, 1fr); gap: 6px; }
h2 { margin: 0; }
ul { margin: 0; padding: 0; list-style: none; }
</style>
