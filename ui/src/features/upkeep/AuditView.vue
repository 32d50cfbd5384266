<script setup lang="ts">
// The chained audit, latest first.
import { computed, ref } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import ErasingList from '../../shared/ErasingList.vue'
import { dateTime } from '../../shared/i18n'
import { nextOf, useFurther, useResource } from '../../shared/resource'
import type { AuditEntry } from '../../shared/types'
import { t } from './words'

/** reads: who looked at what; writes: every step on every record. */
const of = ref<'reads' | 'writes'>('reads')
const fetchPage = (cursor?: string) => api.get(of.value === 'reads' ? '/audit' : '/audit/writes', { query: { cursor } })
const { data, problem, trace, busy, load } = useResource(() => fetchPage(), [of])
const further = useFurther(data, (pages) => (nextOf(pages) ? fetchPage(nextOf(pages)) : undefined))
const rows = computed(() => further.pages.value.flatMap((p) => p.items))
const details = (e: AuditEntry) => Object.values(e.details ?? {}).join(' ')
</script>

<template>
  <PageHead :hint="t('admin.auditHint')">
    <el-radio-group v-model="of" :aria-label="t('admin.audit')">
      <el-radio-button value="reads">{{ t('admin.reads') }}</el-radio-button>
      <el-radio-button value="writes">{{ t('admin.writes') }}</el-radio-button>
    </el-radio-group>
    <el-button :loading="busy" @click="load">{{ t('common.reload') }}</el-button>
  </PageHead>
  <ErasingList class="erasings" :tick="0" />
  <section class="card">
    <LoadState v-if="!data" :problem="problem" :trace="trace" :rows="12" @retry="load" />
    <template v-else>
      <el-table :data="rows" size="small" :empty-text="t('list.nothing')">
        <el-table-column prop="seq" label="#" width="80" />
        <el-table-column :label="t('duty.when')" width="150">
          <template #default="{ row }: { row: AuditEntry }"><time v-if="row.at">{{ dateTime(row.at) }}</time></template>
        </el-table-column>
        <el-table-column :label="t('sign.name')" min-width="150">
          <template #default="{ row }: { row: AuditEntry }">{{ row.actor_name }} <span class="soft">{{ row.role }}</span></template>
        </el-table-column>
        <el-table-column prop="action_title" :label="t('admin.action')" width="130" />
        <el-table-column :label="t('admin.object')" min-width="220">
          <template #default="{ row }: { row: AuditEntry }">
            <span class="wrap">
              {{ row.kind_title }} <b v-if="row.object_name">{{ row.object_name }}</b> {{ details(row) }}
              <small v-if="row.object" class="soft id">{{ row.object }}</small>
            </span>
          </template>
        </el-table-column>
        <el-table-column prop="reason" :label="t('record.reason')" min-width="120" />
        <el-table-column :label="t('admin.result')" width="170">
          <template #default="{ row }: { row: AuditEntry }">
            {{ row.result_title }}
            <span class="soft num">{{ row.address }}</span>
          </template>
        </el-table-column>
      </el-table>
      <p v-if="further.problem.value" class="error" role="alert">{{ further.problem.value }}</p>
      <p v-if="nextOf(further.pages.value)" class="more">
        <el-button :loading="further.busy.value" @click="further.more">{{ t('common.more') }}</el-button>
      </p>
    </template>
  </section>
</template>

<style scoped>
.id { display: block; line-height: 1.3; }
.erasings { margin-bottom: var(--gap); }
.more { padding-top: 12px; text-align: center; }
</style>
