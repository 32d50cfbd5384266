<script setup lang="ts">
// What each role may do, as the kinds say it: by kind, the steps of a role.
import { computed, ref } from 'vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import PageHead from '../../kit/PageHead.vue'
import type { Column } from '../../kit/table'
import { say } from '../../shared/i18n'
import { optionText, useReference } from '../../shared/stores/reference'
import { t } from './words'

const reference = useReference()
const roles = computed(() => reference.catalogue?.roles ?? [])
const role = ref('duty_officer')
const rows = computed(() => (reference.catalogue?.kinds ?? []).map((k) => ({
  kind: k,
  steps: k.steps.filter((s) => s.roles.includes(role.value)).map((s) => say(s.title)),
})).filter((r) => r.steps.length))
const columns = computed<Column<(typeof rows.value)[number]>[]>(() => [
  { id: 'kind', title: t('form.kind'), width: '160px' },
  { id: 'steps', title: t('admin.steps'), text: (r) => r.steps.join(t('mark.and')) },
])
</script>

<template>
  <PageHead :hint="t('admin.rolesHint')" />
  <div class="roles">
    <section class="card list" role="listbox" :aria-label="t('admin.role')">
      <button v-for="r in roles" :key="r.code" type="button" role="option" :aria-selected="r.code === role" @click="role = r.code">
        {{ optionText(r) }}
      </button>
    </section>
    <section class="card">
      <DataTable v-if="rows.length" :label="t('admin.steps')" :columns="columns" :rows="rows" :row-key="(r) => r.kind.id">
        <template #kind="{ row }"><b>{{ say(row.kind.title) }}</b></template>
      </DataTable>
      <EmptyState v-else :text="t('admin.noSteps')" />
    </section>
  </div>
</template>

<style scoped>
.roles { display: grid; grid-template-columns: 240px minmax(0, 1fr); gap: var(--gap); align-items: start; }
.list { display: grid; padding: 8px; }
.list button {
  display: flex; justify-content: space-between; padding: 8px 10px; border: 0; border-radius: 5px; background: none;
  font: inherit; color: var(--ink); cursor: pointer;
}
.list button[aria-selected=true] { background: var(--brand-pale); color: var(--brand); font-weight: 600; }
</style>
