<script setup lang="ts">
// The first passwords of the people that an import made. They are shown once.
import { computed } from 'vue'
import DataTable from '../../kit/DataTable.vue'
import type { Column } from '../../kit/table'
import type { Import } from '../../shared/types'
import { t } from './words'

type Person = NonNullable<Import['first_passwords']>[number]
defineProps<{ people: Person[] }>()
const columns = computed<Column<Person>[]>(() => [
  { id: 'name', title: t('sign.name'), text: (p) => p.name },
  { id: 'username', title: t('sign.user'), text: (p) => p.username },
  { id: 'password', title: t('import.password'), text: (p) => p.password },
])
</script>

<template>
  <p class="note">{{ t('import.passwords') }}</p>
  <DataTable class="passwords" :label="t('import.password')" :columns="columns" :rows="people" :row-key="(p) => p.username" />
</template>

<style scoped>
@media screen {
  .passwords { max-height: 320px; }
}
</style>
