<script setup lang="ts">
// The units that have open matters, the worst first, each with one message that chases them all.
import { computed } from 'vue'
import MessageText from '../../forms/message/MessageText.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import { api, type Answer } from '../../shared/api'
import { shortTime } from '../../shared/i18n'
import { useResource } from '../../shared/resource'
import { useWorkbench } from '../../shared/stores/workbench'
import { t } from './words'

type Unit = Answer<'/chasing', 'get'>['units'][number]
const emit = defineEmits<{ close: [] }>()
const workbench = useWorkbench()
const { data, problem, trace, forbidden, load } = useResource(() => api.get('/chasing'), [() => workbench.tick])

/** Units keep their places while the dialog is open, so that no answer moves another unit's button under the pointer. */
const units = computed<Unit[]>((before = []) => {
  const fresh = new Map(data.value?.units.map((unit) => [unit.code, unit]))
  return [...new Set([...before.map((unit) => unit.code), ...fresh.keys()])].flatMap((code) => fresh.get(code) ?? [])
})
async function note(unit: Unit) {
  await api.post('/chasing/{unit}/copied', { path: { unit: unit.code }, body: { matters: unit.matters.map((m) => m.id) } })
  await load()
}
</script>

<template>
  <ModalDialog wide :title="t('chase')" @close="emit('close')">
    <LoadState v-if="!data" :problem="problem" :trace="trace" :forbidden="forbidden" @retry="load" />
    <EmptyState v-else-if="!units.length" :text="t('nothingOut')" />
    <template v-else>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <section v-for="unit in units" :key="unit.code" class="unit" :aria-label="unit.name">
        <div>
          <h3 class="row">
            {{ unit.name }} <span class="tag quiet">{{ t('open', { n: unit.open }) }}</span>
            <span v-if="unit.overdue" class="tag red">▲ {{ t('overdue', { n: unit.overdue }) }}</span>
          </h3>
          <p v-if="unit.silent_since" class="amber small">{{ t('silent', { n: unit.silent, time: shortTime(unit.silent_since) }) }}</p>
          <p v-else class="soft small">{{ t('allAnswered') }}</p>
          <ul class="small">
            <li v-for="m in unit.matters.filter((x) => x.overdue || x.silent_since)" :key="m.id">
              <RouterLink :to="`/r/${m.id}`" class="num">{{ m.number }}</RouterLink>
              <span v-if="m.overdue" class="red">{{ t('late') }}</span>
              <span v-if="m.silent_since" class="soft">{{ t('silentSince', { time: shortTime(m.silent_since) }) }}</span>
            </li>
          </ul>
        </div>
        <MessageText :message="unit.message" :unit="unit.name" :note="() => note(unit)">
          <span class="soft small">{{ unit.chased_at ? t('chasedAt', { time: shortTime(unit.chased_at) }) : t('notChased') }}</span>
        </MessageText>
      </section>
    </template>
  </ModalDialog>
</template>

<style scoped>
.unit {
  display: grid; grid-template-columns: repeat(auto-fit, minmax(min(300px, 100%), 1fr)); gap: 4px 16px; padding: 10px 0;
  border-top: 1px solid var(--line);
}
h3 { font-size: 16px; }
ul { margin-top: 4px; padding: 0; list-style: none; }
li { display: flex; flex-wrap: wrap; gap: 0 8px; align-items: center; min-height: 24px; }
.unit :deep(textarea) { max-height: 9em; }
</style>
