<script setup lang="ts">
// The parties of a case with the details that its papers print. Many people of one side stand in a table.
import { computed, nextTick, ref } from 'vue'
import FieldInput from '../../forms/FieldInput.vue'
import { say } from '../../shared/i18n'
import { written } from '../../shared/typed'
import type { CaseForm } from './form'
import { groupSize, roles, useParties } from './parties'
import { t } from './words'
import RosterPaste from './RosterPaste.vue'

/** `consent` also asks whether each party consents to mediation. */
const props = defineProps<{ form: CaseForm; consent?: boolean }>()
const { step, field } = props.form
const { standing, all, has, of, side, isFirm, total, set, detail, add, remove } = useParties(props.form)
const consenting = props.consent ? ['consent'] : []
const columns = ['name', 'idcard', 'phone', 'address', 'amount', ...consenting, 'representative'].filter(has)

const opened = ref<number[]>([])
async function open(n: number) {
  opened.value.push(n)
  await nextTick()
  document.getElementById(`f-parties-${n}-name`)?.focus()
}
const isWrongElsewhere = (n: number) =>
  Object.keys(step.errors.value).some((path) => path.startsWith(`parties/${n}/`) && !columns.includes(path.split('/')[2]))
const inTable = (n: number) => !isFirm(n) && !of(n, 'agent') && !opened.value.includes(n) && !isWrongElsewhere(n)
const groups = computed(() =>
  roles.filter((role) => side(role).length >= groupSize).map((role) => ({ role, rows: side(role).filter(inTable) })))
const alone = computed(() => all.value.filter((n) => !groups.value.some(({ rows }) => rows.includes(n))))

function shown(n: number): string[] {
  const fellows = side(of(n, 'role') as string)
  const mayBeRepresented = !isFirm(n) && !of(n, 'agent') && !of(n, 'representative') && fellows.some((m) => of(m, 'representative'))
  const also = {
    legal_rep: isFirm(n), agent: true, agent_phone: of(n, 'agent'), represented: mayBeRepresented,
    amount: all.value.length > 2 || of(n, 'amount') !== undefined,
  }
  const more = Object.entries(also).flatMap(([key, applies]) => (applies ? key : []))
  return ['name', 'role', 'kind', ...consenting, 'idcard', 'phone', 'address', ...more].filter(has)
}
const rest = ['sex', 'ethnicity', 'occupation', 'representative']
const unasked = (role: string) => side(role).filter((n) => (of(n, 'consent') ?? 'asked') === 'asked')
</script>

<template>
  <div class="parties" :class="{ 'is-error': step.errors.value.parties }">
    <section v-for="{ role, rows } in groups" :key="role">
      <p class="row small">
        <b>{{ t('people', { side: t(role), n: side(role).length }) }}</b>
        <span v-if="total(side(role))">{{ t('total', { sum: written('money', total(side(role))) }) }}</span>
        <span class="soft grow">{{ has('represented') ? t('elect') : '' }}</span>
        <button
          v-if="consent && unasked(role).length" type="button" class="btn small"
          @click="unasked(role).forEach((n) => set(n, { consent: 'given' }))"
        >
          {{ t('allConsent') }}
        </button>
      </p>
      <table>
        <thead>
          <tr>
            <th v-for="key in columns" :key="key" :class="`of-${key}`">{{ say(field(`parties/0/${key}`).field.title) }}</th>
            <td class="of-row" />
          </tr>
        </thead>
        <tbody>
          <tr v-for="n in rows" :key="n">
            <td v-for="key in columns" :key="key"><FieldInput v-bind="detail(n, key)" /></td>
            <td><button type="button" class="btn link small" @click="open(n)">{{ t('details') }}</button></td>
          </tr>
        </tbody>
      </table>
    </section>
    <fieldset v-for="n in alone" :key="n" :aria-label="t('party', { n: n + 1 })">
      <div class="fields">
        <FieldInput v-for="key in shown(n)" :key="key" v-bind="detail(n, key, key === 'name' || key === 'consent')" />
      </div>
      <details v-if="!isFirm(n)" class="rest" :open="rest.some((key) => of(n, key) !== undefined)">
        <summary class="small">{{ t('more') }}</summary>
        <div class="fields"><FieldInput v-for="key in rest" :key="key" v-bind="detail(n, key)" /></div>
      </details>
      <button v-if="!standing.includes(n)" type="button" class="btn link small remove" @click="remove(n)">{{ t('remove') }}</button>
    </fieldset>
    <p v-if="step.errors.value.parties" class="error">{{ step.errors.value.parties }}</p>
    <RosterPaste :form="form">
      <button type="button" class="btn small" @click="open(add('respondent'))">＋ {{ t('add') }}</button>
    </RosterPaste>
  </div>
</template>

<style scoped>
fieldset { position: relative; min-width: 0; margin: 0; padding: 0; border: 0; }
fieldset:not(:first-child) { padding-top: 6px; border-top: 1px solid var(--line); }
.remove { position: absolute; top: 0; right: 0; }
details { margin-top: -12px; }
.parties, section { margin-bottom: 8px; }
section { position: relative; overflow-x: auto; }
table { width: 100%; min-width: 780px; table-layout: fixed; border-collapse: collapse; }
th, td { padding: 1px 2px; border: 0; font-size: 13px; text-align: left; vertical-align: top; }
td .btn { padding: 0; }
.of-name { width: 76px; }
.of-idcard { width: 168px; }
.of-phone { width: 110px; }
.of-amount, .of-consent { width: 102px; }
.of-representative { width: 60px; }
.of-row { width: 38px; }
.parties td :deep(.form-field) { margin: 0; }
.parties td :deep(.field-error) { position: static; }
td :deep(.control > .input), td :deep(.el-select__wrapper) { padding-inline: 4px; }
td :deep(.input-frame > .input) { padding-right: 22px; padding-left: 4px; }
td :deep(.input-end) { min-width: 0; padding: 0 4px; }
/* The head of the table stands for the labels, which remain for screen readers. */
td :deep(.field-label), td :deep(.check > span) { position: absolute; clip-path: inset(50%); }
</style>
