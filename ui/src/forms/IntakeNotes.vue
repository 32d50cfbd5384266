<script setup lang="ts">
// Everything that comes up while a new matter is written: refusals, drafts, proposals and matters that may be the same.
// It stands beside or below the form, so that it moves no field and no button.
import { computed } from 'vue'
import { dateTime, t } from '../shared/i18n'
import type { Intake } from '../shared/intake/useIntake'
import type { Row } from '../shared/types'
import DraftNote from './DraftNote.vue'
import DangerNote from './screening/DangerNote.vue'

const props = defineProps<{ intake: Intake; href: (id: string) => string }>()
const { busy, accusing, values, drafts } = props.intake
const { hints, pressing, protection, danger, presumed } = props.intake.suggestions
const { problem, standing, join } = props.intake.saving
const reasons = (row: Row) => hints.value.duplicates.find((d) => d.row.id === row.id)?.reasons.join(t('mark.also'))
const alike = computed(() => hints.value.duplicates.filter((d) => d !== pressing.value).map((d) => d.row))
const lists = computed(() => [
  { title: t('form.duplicates'), rows: alike.value, joins: () => true },
  { title: t('form.earlier'), rows: hints.value.earlier, joins: (row: Row) => !reasons(row) },
].filter((list) => list.rows.length))
</script>

<template>
  <p v-if="standing" class="note" role="alert">
    {{ t('form.arrived') }} <a :href="href(standing.id)">{{ standing.number }} {{ standing.title }}</a>
  </p>
  <p v-else-if="problem" class="error" role="alert">{{ problem }}</p>
  <div v-if="pressing" class="note pile" role="status">
    <p>
      ▲ {{ t('form.pressing', { what: pressing.row.title || pressing.row.heading }) }}
      <span class="soft small">{{ reasons(pressing.row) }}</span>
    </p>
    <p><button type="button" class="btn main" :aria-busy="busy" @click="join(pressing.row.id)">{{ t('form.join') }}</button></p>
  </div>
  <DangerNote
    v-if="presumed || (danger && values.urgency !== 'emergency')" :presumed="presumed" @raise="intake.set('urgency', 'emergency')"
  />
  <div v-if="protection" class="note pile protection" role="status">
    <p>▲ {{ t('protect.ask', { what: protection.text, why: protection.why }) }}</p>
    <p><button type="button" class="btn main" @click="intake.acceptProtection">{{ t('protect.set') }} <kbd>Alt+R</kbd></button></p>
  </div>
  <p v-if="accusing" class="note named" role="status">
    ◆ {{ hints.named.length ? t('accuse.goes', { names: hints.named.join(t('mark.and')) }) : t('accuse.why') }}
  </p>
  <p v-if="hints.conflicts.length" class="note amber" role="status">
    ▲ {{ t('cases.conflict', { names: hints.conflicts.join(t('mark.and')) }) }}
  </p>
  <slot />
  <section v-for="list in lists" :key="list.title">
    <h2>{{ list.title }}</h2>
    <ul>
      <li v-for="row in list.rows" :key="row.id">
        <b v-if="row.withheld">{{ row.heading }}</b>
        <a v-else :href="href(row.id)">{{ row.title || row.heading }}</a>
        <p class="soft small">{{ dateTime(row.created_at) }} · {{ row.state_title }} · {{ row.unit_name ?? row.holder_name }}</p>
        <p v-if="reasons(row) && list.joins(row)" class="amber small">▲ {{ reasons(row) }}</p>
        <button v-if="hints.addable.includes(row.id) && list.joins(row)" type="button" class="btn" :disabled="busy" @click="join(row.id)">
          {{ t('form.join') }}
        </button>
      </li>
    </ul>
  </section>
  <DraftNote v-for="d in drafts.offered.value" :key="d.id" :draft="d" @restore="drafts.restore(d)" @discard="drafts.discard(d)" />
</template>

<style scoped>
ul { padding: 0; list-style: none; }
li { padding: 8px 0; border-bottom: 1px solid var(--line); overflow-wrap: anywhere; }
li a { font-weight: 600; }
li .btn { margin-top: 6px; }
/* Below the form it could be missed. */
@media (max-width: 1000px) {
  .protection { position: sticky; bottom: 64px; z-index: 2; }
}
@media (hover: none) {
  kbd { display: none; }
}
</style>
