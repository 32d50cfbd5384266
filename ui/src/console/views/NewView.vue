<script setup lang="ts">
// A new matter by keyboard: the few fields that a desk needs first, hints
// of duplicates beside them, the draft kept while typing.
import { computed, nextTick, onMounted, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { accuses, valuesOf } from '../../shared/accuse'
import { api, sentence } from '../../shared/api'
import { say, t } from '../../shared/i18n'
import InformNote from '../../shared/InformNote.vue'
import { useIntake, usualKind } from '../../shared/intake'
import { useTask } from '../../shared/resource'
import RowList from '../../shared/RowList.vue'
import { useBell } from '../../shared/stores/bell'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import type { Row } from '../../shared/types'
import ChoiceSelect from '../../forms/ChoiceSelect.vue'
import DraftNote from '../../forms/DraftNote.vue'
import EmptyState from '../../kit/EmptyState.vue'
import EntryDialog from '../../forms/EntryDialog.vue'
import FieldInput from '../../forms/FieldInput.vue'
import PageHead from '../../kit/PageHead.vue'
import { caller } from '../../features/door/caller'
import DraftProposal from '../../features/registers/DraftProposal.vue'
import { firstPlan, planValues, usePlan } from '../../features/responses/plan'
import CasesPanel from '../../features/search/CasesPanel.vue'
import { useAcceptKey, useSubmitKey } from '../../forms/submitkey'

const route = useRoute()
const router = useRouter()
const bell = useBell()
const usual = usualKind()
const kindID = computed(() => (route.params.kind as string) || usual)
// A kind made here has a slash in its id: as a parameter it is escaped.
const begin = (kind: string) => void router.replace({ name: 'new', params: { kind } })
// What an incident began with is named in the address, and linked when it stands.
const from = computed(() => route.query.from as string | undefined)
const unlinked = ref<{ id: string; why: string }>()
const intake = useIntake(kindID, begin, async (r) => {
  bell.mine(r.id)
  const link = { record: from.value, relation: 'follows' }
  // Saving once more is the same matter, and links it then.
  const why =
    link.record &&
    (await api.post('/records/{id}/steps/{step}', { path: { id: r.id, step: 'link' }, body: { inputs: link } }).then(() => '', sentence))
  unlinked.value = why ? { id: r.id, why } : undefined
  if (!why) void router.push(`/r/${r.id}`)
})
const {
  addable, pressing, kinds, values, errors, problem, standing, busy, all, draftKept, earlier, duplicates, cases,
  guides, conflicts, accusing, named, proposed, protection, found, shown, required, kind,
} = intake
const href = (r: Row) => `/app/r/${r.id}`
const reasons = (id: string) => duplicates.value.find((d) => d.row.id === id)?.reasons.join(t('mark.also'))

// The first fields are drawn at once and can be typed into; the others follow
// picture by picture, since all of them take a slow PC a second in which it
// shows no letter. Tab does not wait for them.
const atOnce = 2
const drawn = ref(atOnce)
function drawOn() {
  requestAnimationFrame(() => window.setTimeout(() => {
    drawn.value = drawn.value < shown.value.length ? drawn.value + atOnce : Infinity
    if (drawn.value < Infinity) drawOn()
  }))
}
onMounted(drawOn)
const focusFirst = () => nextTick(() => document.querySelector<HTMLElement>('#intake .fields input')?.focus())
const { asked: posts, answers, answer } = usePlan(kindID, values, intake.set)
/** A leader changes the plan that a response begins from. */
const session = useSession()
const reference = useReference()
const leads = computed(() => kindID.value === 'incident' && session.has('leader'))
const plan = computed(() => (leads.value ? reference.catalogue?.plans.find((p) => p.id === values.value.plan) : undefined))
const planning = ref<'new' | 'change'>()
const { busy: withdrawing, problem: notWithdrawn, run } = useTask()
const units = (villages?: boolean) => reference.organisations.filter((o) => !o.closed && (o.level === 'village') === !!villages)
  .map((o) => ({ value: o.code, text: o.name, pinyin: o.pinyin, initials: o.initials }))
async function planned(made: Record<string, unknown>) {
  planning.value = undefined
  await reference.loadCatalogue()
  intake.set('plan', made.plan)
}
/** withdraw puts the plan before this one in force again, or none. */
const withdraw = () => run(async () => {
  await api.post('/records/{id}/steps/{step}', { path: { id: plan.value!.record!, step: 'withdraw' }, body: {} })
  await reference.loadCatalogue()
  if (!plan.value) intake.set('plan', undefined)
})
useSubmitKey(intake.save, intake.keepDraft)
useAcceptKey(intake.accept)
onMounted(async () => {
  void focusFirst()
  if (!from.value) return
  const began = await api.get('/records/{id}', { path: { id: from.value } })
  // Everybody reads the subject of a response, so it never comes from a restricted matter.
  const confidential = began.restricted || accuses(reference.kind(began.kind), valuesOf(began.fields))
  if (!confidential) for (const path of ['title', 'village'] as const) if (began[path] && !values.value[path]) intake.set(path, began[path])
  // What a device proposes.
  for (const path of ['plan', 'level']) if (route.query[path]) intake.set(path, route.query[path])
})
watch([caller, kindID], ([phone]) => {
  if (phone === undefined || kindID.value !== 'event') return
  intake.set('reporter_phone', phone)
  intake.set('source', 'phone')
  caller.value = undefined
}, { immediate: true, flush: 'post' })
watch(kindID, focusFirst)
</script>

<template>
  <PageHead :title="t('nav.new')">
    <el-radio-group v-if="kinds.length > 1" :model-value="kindID" :aria-label="t('form.kind')" @change="begin">
      <el-radio-button v-for="k in kinds" :key="k.id" :value="k.id">{{ say(k.title) }}</el-radio-button>
    </el-radio-group>
  </PageHead>

  <EmptyState v-if="!kind" class="card" :text="t('form.noKinds')" />
  <div v-else class="intake">
    <section id="intake" class="card" @keydown.tab.capture="drawn = Infinity">
      <DraftNote v-for="d in found" :key="d.id" :draft="d" @restore="intake.restore(d)" @discard="intake.discard(d)" />
      <el-form label-position="top" class="fields" @submit.prevent>
        <FieldInput
          v-for="f in shown.slice(0, drawn)"
          :key="f.key"
          :field="f"
          :path="f.key"
          :values="values"
          :errors="errors"
          :required="required(f)"
          @change="intake.set"
        />
      </el-form>
      <InformNote v-if="drawn === Infinity" :kind="kind" />
      <div v-if="posts.length" class="note named posts" role="status">
        <p v-for="p in posts" :key="p.name" class="row">
          <label :for="`post-${p.name}`">▲ {{ t(p.villages ? 'incident.whichVillages' : 'incident.whichUnit', { post: p.name }) }}</label>
          <ChoiceSelect
            :id="`post-${p.name}`"
            class="grow"
            multiple
            counts
            :choices="units(p.villages)"
            :model-value="answers[p.name] ?? []"
            @update:model-value="(v) => answer(p.name, v as string[])"
          />
        </p>
      </div>
      <p v-if="protection" class="row note named" role="status">
        <span class="grow">▲ {{ t('protect.ask', { what: protection.text, why: protection.why }) }}</span>
        <el-button type="primary" @click="intake.accept">{{ t('protect.set') }} <kbd>Alt+R</kbd></el-button>
      </p>
      <p v-if="pressing" class="row note named" role="status">
        <span class="grow">
          ▲ {{ t('form.pressing', { what: pressing.row.title || pressing.row.heading }) }} <span class="soft small">
            {{ pressing.reasons.join(t('mark.also')) }}
          </span>
        </span>
        <el-button type="primary" :loading="busy" @click="intake.join(pressing.row.id)">{{ t('form.join') }}</el-button>
      </p>
      <p v-if="accusing" class="note named" role="status">
        ◆ {{ named.length ? t('accuse.goes', { names: named.join(t('mark.and')) }) : t('accuse.why') }}
      </p>
      <p v-if="unlinked" class="note" role="alert">
        {{ t('incident.unlinked') }} {{ unlinked.why }} <RouterLink :to="`/r/${unlinked.id}`">{{ t('alarm.open') }}</RouterLink>
      </p>
      <p v-else-if="standing" class="note" role="alert">
        {{ t('form.arrived') }} <RouterLink :to="`/r/${standing.id}`">{{ standing.number }} {{ standing.title }}</RouterLink>
      </p>
      <p v-else-if="problem || notWithdrawn" class="error" role="alert">{{ problem || notWithdrawn }}</p>
      <footer class="row foot">
        <el-button type="primary" size="large" class="save" :loading="busy" @click="intake.save">
          {{ t('form.save') }}
          <kbd>Ctrl+Enter</kbd>
        </el-button>
        <el-button size="large" @click="router.back()">{{ t('common.cancel') }}</el-button>
        <el-button v-if="plan" size="large" @click="planning = 'change'">{{ t('plan.change') }}</el-button>
        <el-button v-if="plan?.record" size="large" :disabled="withdrawing" @click="withdraw">{{ t('plan.withdraw') }}</el-button>
        <el-button v-if="leads && !plan" size="large" @click="planning = 'new'">{{ t('plan.add') }}</el-button>
        <el-checkbox v-model="all">{{ t('form.all') }}</el-checkbox>
        <span class="grow" />
        <span class="soft" aria-live="polite">{{ draftKept ? t('form.saved') : '' }}</span>
      </footer>
    </section>
    <aside v-if="drawn === Infinity" class="hints">
      <p v-if="proposed" class="row note proposed" role="status">
        {{ t('form.usual') }}
        <el-button size="small" @click="intake.set(proposed.path, proposed.value)">{{ proposed.text }}</el-button>
      </p>
      <DraftProposal :kind="kind" :values="values" @take="intake.set" />
      <p v-if="conflicts.length" class="note amber" role="status">▲ {{ t('cases.conflict', { names: conflicts.join(t('mark.and')) }) }}</p>
      <section v-if="duplicates.length || !earlier.length" class="card">
        <h2>{{ t('form.duplicates') }}</h2>
        <RowList :rows="duplicates.map((d) => d.row)" :href="href" :empty="t('form.noDuplicates')">
          <template #default="{ row }">
            <span class="amber small">▲ {{ reasons(row.id) }}</span>
          </template>
          <template #beside="{ row }">
            <el-button v-if="addable.includes(row.id)" size="small" class="join" :disabled="busy" @click="intake.join(row.id)">
              {{ t('form.join') }}
            </el-button>
          </template>
        </RowList>
      </section>
      <section v-if="earlier.length" class="card">
        <h2>{{ t('form.earlier') }}</h2>
        <RowList :rows="earlier" :href="href" empty="">
          <template #beside="{ row }">
            <el-button
              v-if="addable.includes(row.id) && !reasons(row.id)"
              size="small"
              class="join"
              :disabled="busy"
              @click="intake.join(row.id)"
            >
              {{ t('form.join') }}
            </el-button>
          </template>
        </RowList>
      </section>
      <CasesPanel :cases="cases" :guides="guides" />
    </aside>
    <EntryDialog
      v-if="planning"
      kind="plan"
      :title="t(planning === 'new' ? 'plan.add' : 'plan.change')"
      :begin="planning === 'change' && plan ? planValues(plan) : firstPlan(reference.catalogue?.plans ?? [])"
      @done="planned"
      @close="planning = undefined"
    />
  </div>
</template>

<style scoped>
.intake { display: grid; grid-template-columns: minmax(0, 1fr) 360px; gap: var(--gap); align-items: start; }
.fields { display: grid; grid-template-columns: repeat(auto-fill, minmax(250px, 1fr)); gap: 14px 18px; }
.error, .named { margin-top: 12px; }
.foot {
  position: sticky; bottom: 0; margin: 18px -16px -16px; padding: 12px 16px;
  border-top: 1px solid var(--line); border-radius: 0 0 var(--radius) var(--radius); background: var(--card);
}
.posts { position: sticky; bottom: 62px; z-index: 2; }
.join { margin: 0 8px 10px; }
.hints { display: grid; gap: var(--gap); }
@media (max-width: 1100px) {
  .intake { grid-template-columns: minmax(0, 1fr); }
}
</style>
