<script setup lang="ts">
// Planned work, as those see it who asked for it.
import { ref } from 'vue'
import EmptyState from '../../kit/EmptyState.vue'
import EntryDialog from '../../forms/EntryDialog.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import { date } from '../../shared/i18n'
import { now } from '../../shared/live'
import { useResource } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import RoundCard from './RoundCard.vue'
import { t } from './words'

const workbench = useWorkbench()
const day = ref(date(now()))
const { data, problem, trace, load } = useResource(() => api.get('/rounds', { query: { day: day.value } }), [day, () => workbench.tick])
const kind = useReference().kind('work_plan')
const mayPlan = useSession().has(...(kind?.steps[0].roles ?? []))
const rhythms = { patrol: 'daily', visit: 'weekly', inspection: 'monthly', campaign: 'once', training: 'once' }
type Type = keyof typeof rhythms
const planning = ref<Type>()
const training = ['title', 'starts_at', 'place', 'units', 'material']
const begin = (type: Type) => ({ type, rhythm: rhythms[type], ...(type === 'inspection' && { sites: 'all' }) })
</script>

<template>
  <PageHead :hint="t('hint')" />
  <div class="pile">
    <p class="row">
      <label class="field"><input v-model="day" type="date" :aria-label="t('day')" required></label>
      <span class="grow" />
      <template v-if="mayPlan">
        <button v-for="(_, type) in rhythms" :key="type" type="button" class="btn" @click="planning = type">
          ＋ {{ t(`type.${type}`) }}
        </button>
      </template>
    </p>
    <div v-if="!data" class="card"><LoadState :problem="problem" :trace="trace" @retry="load" /></div>
    <EmptyState v-else-if="!data.items.length" class="card" :text="t('none')" />
    <RoundCard v-for="r in data?.items" :key="r.id" :round="r" />
  </div>
  <EntryDialog
    v-if="planning" kind="work_plan" :title="t(`type.${planning}`)" :begin="begin(planning)"
    :only="planning === 'training' ? training : undefined"
    @done="planning = undefined; load()" @close="planning = undefined"
  />
</template>
