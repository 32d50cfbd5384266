<script setup lang="ts">
// Beside the form of a new response: fills in the plan's tasks, asks who answers to its posts, and lets a leader change the plan.
import { computed, ref } from 'vue'
import EntryDialog from '../../forms/EntryDialog.vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import { api } from '../../shared/api'
import { t } from '../../shared/i18n'
import type { Intake } from '../../shared/intake/useIntake'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import { firstPlan, planValues, usePlan } from './plan'

const props = defineProps<{ intake: Intake }>()
const { values, set } = props.intake
const reference = useReference()
const { asked: posts, answers, answer } = usePlan(ref('incident'), values, set)
const leads = useSession().has('leader')
const plan = computed(() => reference.catalogue?.plans.find((p) => p.id === values.value.plan))
const planning = ref<'new' | 'change'>()
const { busy, problem, run } = useTask()
const units = (villages?: boolean) => reference.organisations.filter((o) => !o.closed && (o.level === 'village') === !!villages)
  .map((o) => ({ value: o.code, text: o.name, pinyin: o.pinyin, initials: o.initials }))

async function planned(made: Record<string, unknown>) {
  planning.value = undefined
  await reference.loadCatalogue()
  set('plan', made.plan)
}
/** Puts the plan before this one in force again, or none. */
const withdraw = () => run(async () => {
  await api.post('/records/{id}/steps/{step}', { path: { id: plan.value!.record!, step: 'withdraw' }, body: {} })
  await reference.loadCatalogue()
  if (!plan.value) set('plan', undefined)
})
</script>

<template>
  <p v-if="leads" class="row">
    <button v-if="plan" type="button" class="btn" @click="planning = 'change'">{{ t('plan.change') }}</button>
    <button v-else type="button" class="btn" @click="planning = 'new'">{{ t('plan.add') }}</button>
    <button v-if="plan?.record" type="button" class="btn" :disabled="busy" @click="withdraw">{{ t('plan.withdraw') }}</button>
  </p>
  <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  <div v-if="posts.length" class="note pile posts" role="status">
    <div v-for="p in posts" :key="p.name">
      <label :for="`post-${p.name}`">▲ {{ t(p.villages ? 'incident.whichVillages' : 'incident.whichUnit', { post: p.name }) }}</label>
      <ChoiceSelect
        :id="`post-${p.name}`" multiple counts :choices="units(p.villages)" :model-value="answers[p.name] ?? []"
        @update:model-value="(v) => answer(p.name, v as string[])"
      />
    </div>
  </div>
  <EntryDialog
    v-if="planning"
    kind="plan"
    :title="t(planning === 'new' ? 'plan.add' : 'plan.change')"
    :begin="planning === 'change' && plan ? planValues(plan) : firstPlan(reference.catalogue?.plans ?? [])"
    @done="planned"
    @close="planning = undefined"
  />
</template>
