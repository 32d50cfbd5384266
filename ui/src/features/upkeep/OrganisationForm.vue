<script setup lang="ts">
// One organisation: its names, what it belongs to, where it lies; made,
// changed, closed and opened again.
import { computed, ref, watch } from 'vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import ConfirmButton from '../../kit/ConfirmButton.vue'
import FormField from '../../kit/FormField.vue'
import RadioGroup from '../../kit/RadioGroup.vue'
import { api, fieldErrors, newKey } from '../../shared/api'
import { useBasis } from '../../shared/basis'
import { useTask } from '../../shared/resource'
import { optionText, useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import HandOverDialog from '../../shared/succession/HandOverDialog.vue'
import type { Organisation } from '../../shared/types'
import { officialCode } from './officialCode'
import { t, type Key } from './words'

const props = defineProps<{ organisation?: Organisation; level?: string; parent?: string }>()
const emit = defineEmits<{ done: [code: string]; close: [] }>()
const box = useSession().session!.box
const degree = 1e6 // the server counts millionths
const levels = ['village', 'grid', 'station', 'committee', 'township'] as const
const reference = useReference()
const old = props.organisation
const shown = (n?: number) => (n ? String(n / degree) : '')
const formOf = (o?: Organisation) => ({
  code: o?.code ?? '',
  level: (o?.level ?? props.level ?? 'station') as (typeof levels)[number],
  name: o?.name ?? '',
  abbr: o?.abbr ?? '',
  phone: o?.phone ?? '',
  parent: o?.parent ?? props.parent ?? '',
  lng: shown(o?.lng),
  lat: shown(o?.lat),
  population: o?.population ? String(o.population) : '',
})
const form = ref(formOf(old))
const basis = useBasis(form, async () => {
  await reference.loadOrganisations()
  return formOf(reference.organisations.find((o) => o.record === old?.record) ?? old)
}, old?.version)
/** keeper is the other organisation that alone may change it: in a county the tree
 *  of townships is the county's, and what lies below a township its own. */
const keeper = computed(() => {
  const at = (code?: string) => reference.organisations.find((o) => o.code === code)
  let above = old
  while (above && !['county', 'township'].includes(above.level)) above = at(above.parent)
  if (above === old) above = at(old?.level === 'township' ? old.parent : old?.code)
  return box.county && above && above.code !== box.organisation ? above.name : ''
})
const reason = ref('')
const errors = ref<Record<string, string>>({})
const { busy, problem, run } = useTask()
const key = newKey()
const parents = computed(() => reference.orgChoices().filter((c) => c.value !== old?.code))
const millionths = (s: string) => Math.round(Number(s) * degree)
const placed = computed(() => !!form.value.lng.trim() || !!form.value.lat.trim() || !!old?.lng)
const isDegrees = (s: string) => /^\d{1,3}(\.\d+)?$/.test(s.trim())
// The township is the wrong parent for a grid, so it is not proposed for one.
watch(() => form.value.level, (level, before) => {
  if (level === 'grid' && form.value.parent === box.organisation) form.value.parent = ''
  if (before === 'grid') form.value.parent = box.organisation
})

const committee = computed(() => form.value.level === 'committee')
const year = new Date().getFullYear()
/** proposedAbbr is the shortest beginning of a new committee's name, from two characters, that no other committee's numbers carry. */
const proposedAbbr = computed(() => {
  if (old || !committee.value) return ''
  const taken = new Set(reference.organisations.filter((o) => o.level === 'committee').map((o) => o.abbr))
  const name = [...form.value.name.trim()].slice(0, 12)
  return name.map((_, i) => name.slice(0, i + 1).join('')).slice(1).find((abbr) => !taken.has(abbr)) ?? ''
})
watch(proposedAbbr, (now, before) => {
  if (form.value.abbr === before) form.value.abbr = now
})

/** changed are the fields that differ from what stands. */
function changed(): Record<string, unknown> {
  const [f, was] = [form.value, basis.base.value]
  const fields: Record<string, unknown> = {}
  for (const k of ['name', 'abbr', 'phone', 'parent'] as const) if (f[k].trim() !== was[k]) fields[k] = f[k].trim()
  if (f.lng !== was.lng || f.lat !== was.lat) fields.point = { lng: millionths(f.lng), lat: millionths(f.lat) }
  if (f.population !== was.population) fields.population = Number(f.population)
  return fields
}
const create = async () => {
  const { lng, lat, ...rest } = form.value
  const place = placed.value ? { lng: millionths(lng), lat: millionths(lat) } : {}
  const code = rest.level === 'township' ? rest.code : undefined // The box makes the codes of units.
  const body = { ...rest, code, abbr: rest.abbr || undefined, phone: rest.phone || undefined, ...place,
    population: Number(rest.population) || undefined }
  form.value.code = (await api.post('/organisations', { body, key })).code
}
const step = (id: string, body: object) =>
  api.post('/records/{id}/steps/{step}', { path: { id: old!.record, step: id }, body, key: newKey() })

const attempt = (what: () => Promise<unknown>) =>
  run(async () => {
    errors.value = {}
    try {
      await what()
    } catch (e) {
      errors.value = fieldErrors(e)
      throw e
    }
    await reference.loadOrganisations()
    emit('done', form.value.code)
  })
const amend = () =>
  basis.save((version) => step('amend', { seen: version.value, fields: changed(), inputs: reason.value ? { reason: reason.value } : {} }))
function save() {
  if (placed.value && ![form.value.lng, form.value.lat].every(isDegrees)) errors.value = { point: t('org.needPoint') }
  else if (!/^\d*$/.test(form.value.population.trim())) errors.value = { population: t('org.needNumber') }
  else void attempt(old ? amend : create)
}
const reopen = () => attempt(() => step('restore', { inputs: { reason: reason.value } }))
const handover = ref<'' | 'open' | 'done'>('')
/** The form begins anew only after the result of a handover has been read. */
function endHandover() {
  if (handover.value === 'done') void attempt(async () => {})
  handover.value = ''
}
const reasons = computed(() => reference.table('organisation_reason').map((o) => ({ value: o.code, text: optionText(o) })))
</script>

<template>
  <section class="card">
    <div class="row">
      <h2 class="grow">{{ old ? old.name : t('org.new') }} <span class="soft num">{{ officialCode(old) }}</span></h2>
      <span v-if="old?.closed" class="tag amber">{{ t('org.closed') }}</span>
      <button type="button" class="btn link" :aria-label="t('common.cancel')" @click="emit('close')">×</button>
    </div>
    <p v-if="keeper" class="note">{{ t('org.keeper', { name: keeper }) }}</p>
    <form v-else class="form" @submit.prevent="save">
      <template v-if="!old">
        <FormField :label="t('org.level')" control="o-level" required :error="errors.level">
          <select id="o-level" v-model="form.level" class="input">
            <option v-for="l in levels" :key="l" :value="l">{{ t(`level.${l}` as Key) }}</option>
          </select>
        </FormField>
        <FormField v-if="form.level === 'township'" :label="t('org.code')" control="o-code" required :error="errors.code">
          <input id="o-code" v-model="form.code" class="input" maxlength="24" autocomplete="off">
        </FormField>
      </template>
      <FormField :label="t('org.name')" control="o-name" required :error="errors.name">
        <input id="o-name" v-model="form.name" class="input" maxlength="60" autocomplete="off">
      </FormField>
      <FormField :label="t('org.abbr')" control="o-abbr" :required="committee" :error="errors.abbr">
        <input id="o-abbr" v-model="form.abbr" class="input" maxlength="12" autocomplete="off">
        <p v-if="committee" class="soft small">{{ t('org.abbrHint', { abbr: form.abbr.trim() || '××', year }) }}</p>
      </FormField>
      <FormField :label="t('org.phone')" control="o-phone" :error="errors.phone">
        <input id="o-phone" v-model="form.phone" class="input" maxlength="20" inputmode="tel" autocomplete="off">
      </FormField>
      <FormField v-if="old?.level !== 'county'" class="wide" :label="t('org.parent')" control="o-parent" required :error="errors.parent">
        <ChoiceSelect
          id="o-parent"
          :model-value="form.parent"
          :choices="parents"
          @update:model-value="(v) => (form.parent = (v as string) ?? '')"
        />
      </FormField>
      <FormField :label="t('org.lng')" control="o-lng" :error="errors.point">
        <input id="o-lng" v-model="form.lng" class="input" inputmode="decimal" placeholder="120.3912" autocomplete="off">
      </FormField>
      <FormField :label="t('org.lat')" control="o-lat">
        <input id="o-lat" v-model="form.lat" class="input" inputmode="decimal" placeholder="29.7983" autocomplete="off">
      </FormField>
      <FormField
        v-if="['county', 'township', 'village'].includes(form.level)" :label="t('org.population')" control="o-population"
        :error="errors.population"
      >
        <input id="o-population" v-model="form.population" class="input" maxlength="8" inputmode="numeric" autocomplete="off">
      </FormField>
      <FormField v-if="old" class="wide" :label="t('org.reason')" :error="errors.reason">
        <RadioGroup v-model="reason" :label="t('org.reason')" :choices="reasons" />
      </FormField>
      <p v-if="problem" class="error wide" role="alert">{{ problem }}</p>
      <p class="row wide">
        <button type="submit" class="btn main" :disabled="!form.name.trim() || (!!old && !Object.keys(changed()).length) || busy">
          {{ t('form.save') }}
        </button>
        <span class="grow" />
        <ConfirmButton
          v-if="old?.closed" :disabled="!reason" :text="t('org.open')" :question="t('org.openAsk', { name: old.name })" @confirm="reopen"
        />
        <button v-if="old && old.level !== 'county' && old.code !== box.organisation" type="button" class="btn" @click="handover = 'open'">
          {{ t('org.handOver') }}
        </button>
      </p>
      <p v-if="old && !reason" class="soft small wide">{{ t(old.closed ? 'org.reasonFirst' : 'org.howToClose') }}</p>
    </form>
    <HandOverDialog v-if="old && handover" :from="old.code" @done="handover = 'done'" @close="endHandover" />
  </section>
</template>

<style scoped>
.form { display: grid; grid-template-columns: 1fr 1fr; gap: 12px 14px; margin-top: 10px; }
.wide { grid-column: 1 / -1; }
</style>
