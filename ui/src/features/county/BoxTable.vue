<script setup lang="ts">
// The boxes of the county, those that want somebody first. Rows change places while
// the page is open, so a box's actions open below its row and move with it.
import { computed, ref } from 'vue'
import ClearableInput from '../../kit/ClearableInput.vue'
import { download } from '../../shared/api'
import { serverNow } from '../../shared/live'
import { useTask } from '../../shared/resource'
import type { County, CountyBox } from '../../shared/types'
import { columnsOf, fits, rowOf, votesMatter, type Deed } from './boxes'
import { t } from './words'

const props = defineProps<{ county: County; mayAct: boolean }>()
const emit = defineEmits<{ act: [Deed, CountyBox] }>()
const words = ref('')
const gone = ref(false)
const opened = ref('') // the origin of the box whose actions are shown
const removed = computed(() => props.county.boxes.filter((b) => b.standing !== 'active').length)
const votes = computed(() => votesMatter(props.county))
const columns = computed(() => columnsOf(votes.value))
const rare = ref(false) // Votes and seats are offered too.
const rows = computed(() =>
  props.county.boxes.filter((b) => gone.value || b.standing === 'active').map((b) => rowOf(b, serverNow.value, votes.value)))
const troubled = computed(() => props.county.boxes.filter((b) => b.troubles?.length).length)
const shown = computed(() => rows.value.filter((r) => fits(r, words.value.trim())))

const { busy: fetching, problem: notFetched, run } = useTask()
const asked = ref('') // the origin of the box whose support bundle was asked for last
function fetchBundle(b: CountyBox) {
  asked.value = b.origin
  void run(() => download(`/county/boxes/${b.origin}/support-bundle`))
}

function deeds(b: CountyBox): Deed[] {
  const governs = b.seats?.includes(props.county.organisation)
  const seldom: Deed[] = [b.voter ? 'demote' : 'promote', ...(b.voter && !b.leads ? ['lead' as const] : []), 'seat']
  return [...(votes.value || rare.value ? seldom : []), ...(governs ? [] : ['remove' as const])]
}
</script>

<template>
  <section class="card">
    <div class="row head">
      <h2>{{ t('county.boxes') }} <span class="soft num">{{ county.boxes.length - removed }}</span></h2>
      <span class="grow amber">{{ troubled ? t('county.troubled', { n: troubled }) : '' }}</span>
      <label v-if="removed" class="check"><input v-model="gone" type="checkbox">{{ t('county.showRemoved', { n: removed }) }}</label>
      <ClearableInput v-model="words" class="filter" :placeholder="t('county.filter')" :aria-label="t('county.filter')" />
    </div>
    <div class="table-scroll" tabindex="0" role="region" :aria-label="t('county.boxes')">
      <table class="data">
        <thead>
          <tr>
            <th scope="col">{{ t('county.organisation') }}</th>
            <th v-for="c in columns" :key="c.title" scope="col">{{ t(c.title) }}</th>
            <th v-if="mayAct" scope="col">{{ t('admin.do') }}</th>
          </tr>
        </thead>
        <tbody>
          <template v-for="{ box, looks } in shown" :key="box.origin">
            <tr class="box" :class="{ troubled: box.troubles?.length }">
              <th scope="row">
                {{ box.organisation_name }}
                <small class="soft num">{{ box.origin.slice(0, 8) }}</small>
              </th>
              <td v-for="(l, i) in looks" :key="i">
                <span :class="l.tone === 'plain' ? undefined : l.tone">{{ l.text }}</span>
                <small v-if="l.as" class="soft as">{{ l.as }}</small>
              </td>
              <td v-if="mayAct">
                <button
                  v-if="box.standing === 'active'"
                  type="button"
                  class="btn small"
                  :aria-label="`${t('admin.do')} ${box.organisation_name}`"
                  :aria-expanded="opened === box.origin"
                  @click="opened = opened === box.origin ? '' : box.origin"
                >
                  {{ t('admin.do') }} ▾
                </button>
              </td>
            </tr>
            <tr v-if="opened === box.origin && box.standing === 'active'">
              <td :colspan="columns.length + 2">
                <div class="deeds" role="group" :aria-label="box.organisation_name">
                  <b>{{ box.organisation_name }}</b>
                  <button v-for="d in deeds(box)" :key="d" type="button" class="btn small" @click="emit('act', d, box)">
                    {{ t(`deed.${d}`) }}
                  </button>
                  <button type="button" class="btn small" :disabled="fetching" @click="fetchBundle(box)">{{ t('county.bundle') }}</button>
                  <button v-if="!votes" type="button" class="btn small" :aria-expanded="rare" @click="rare = !rare">
                    {{ t('county.rare') }}
                  </button>
                </div>
                <p v-if="notFetched && asked === box.origin" class="error wraps" role="alert">{{ notFetched }}</p>
              </td>
            </tr>
            <tr v-if="box.troubles?.length">
              <td :colspan="columns.length + (mayAct ? 2 : 1)">
                <ul class="troubles wraps" :aria-label="box.organisation_name">
                  <li v-for="(trouble, i) in box.troubles" :key="i">
                    <b :class="trouble.grave ? 'red' : 'amber'">{{ trouble.grave ? '■' : '▲' }} {{ trouble.title }}</b>
                    {{ trouble.text }}
                    <span class="soft">→ {{ trouble.advice }}</span>
                  </li>
                </ul>
              </td>
            </tr>
          </template>
        </tbody>
      </table>
      <p v-if="!shown.length" class="soft">{{ t('list.none') }}</p>
    </div>
  </section>
</template>

<style scoped>
.head { margin-bottom: 8px; }
.filter { width: 240px; }
th, td { font-weight: 400; white-space: nowrap; }
.deeds { display: flex; align-items: center; gap: 8px; width: fit-content; margin-left: auto; position: sticky; right: 10px; }
.troubled > * { border-bottom: 0; }
.wraps { white-space: normal; max-width: min(100%, 75vw); position: sticky; left: 10px; }
.troubles { list-style: none; margin: 0; padding: 0 0 0 16px; display: grid; gap: 4px; }
.as { display: block; line-height: 1.3; }
</style>
