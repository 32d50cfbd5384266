<script setup lang="ts">
// An incident: people first, then what is to be done by whom and until
// when, and what there is to do it with. The timeline stands beside it.
import { computed } from 'vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import { itemsOf } from '../../shared/group'
import { dateTime, hourMinute } from '../../shared/i18n'
import { serverNow } from '../../shared/live'
import { useReference } from '../../shared/stores/reference'
import type { RecordView, ResponseTask } from '../../shared/types'
import { housed, look, useCall, useEarlier, useSteps } from './response'
import { t } from './words'

const props = defineProps<{ record: RecordView }>()
const emit = defineEmits<{ done: []; people: [] }>()
const reference = useReference()
const { busy, problem, take, say, finish, told: telephoned } = useSteps(() => props.record, () => emit('done'))
const { late, clock, when, begin, told } = useEarlier()

const incident = computed(() => props.record.response!)
const tasks = computed(() => incident.value.tasks.map((x) => ({ ...x, look: look(x, serverNow.value) })))
const value = (path: string) => props.record.fields[path]
const text = (path: string) => value(path)?.text || String(value(path)?.v ?? '')
const resources = computed(() =>
  itemsOf('resources', Object.keys(props.record.fields)).map((n) => ({
    n,
    kind: text(`resources/${n}/kind`),
    name: text(`resources/${n}/name`),
    place: text(`resources/${n}/place`),
    phone: text(`resources/${n}/phone`),
  })),
)
const may = (step: string) => props.record.actions.some((a) => a.step === step && a.allowed)
const units = computed(() =>
  reference.organisations.filter((o) => !o.closed).map((o) => ({ value: o.code, text: o.name, pinyin: o.pinyin, initials: o.initials })),
)
const give = (x: ResponseTask, unit: unknown) => unit && take('tasks', { fields: { [`tasks/${x.n}/units`]: [unit] } })
const { call, called, begin: dialled, mayTell, write } = useCall(() => props.record, telephoned)
const grave = (key: string, n?: number | null) => !!n && key !== 'moved'
</script>

<template>
  <section class="card incident">
    <div class="people">
      <p v-for="p in incident.people" :key="p.key" :class="{ red: grave(p.key, p.n) }">
        <b class="num">{{ p.n ?? '—' }}</b>
        <span>{{ p.title }}</span>
      </p>
      <div class="grow small soft">
        <p>
          {{ incident.counted_at ? t('incident.countedAt', { time: dateTime(incident.counted_at) }) : t('incident.notCounted') }}
          {{ incident.counted_by }}
        </p>
        <p v-for="s in incident.shelters" :key="s.name">{{ housed(s) }}</p>
        <p v-if="incident.commander">{{ t('incident.commander', { name: incident.commander }) }}</p>
      </div>
      <button v-if="may('people')" type="button" class="btn" @click="emit('people')">{{ t('incident.count') }}</button>
    </div>
    <p v-if="incident.scene" class="row">
      <b>{{ incident.scene.place }}</b>
      <a v-if="incident.scene.phone" class="num" :href="`tel:${incident.scene.phone}`">
        ☎ {{ incident.scene.name }} {{ incident.scene.phone }}
      </a>
    </p>
    <h2>{{ t('incident.tasks') }} <span class="num">{{ incident.done }} / {{ tasks.length }}</span></h2>
    <p v-if="!tasks.length" class="soft">{{ t('incident.noTasks') }}</p>
    <ul v-else>
      <li v-for="x in tasks" :key="x.n" class="row" :class="{ mine: x.mine && !x.done_at }">
        <b :class="x.look.tone" aria-hidden="true">{{ x.look.shape }}</b>
        <div class="grow">
          <p>{{ x.task }} <small class="soft">{{ x.who }}</small></p>
          <p v-for="u in x.units" :key="u.code" class="small unit-says">
            {{ u.name }}
            <span v-if="u.signed_at" class="green">
              ✓ {{ t('incident.signed', { name: u.signed_by ?? '', time: hourMinute(u.signed_at) }) }}
            </span>
            <span v-else-if="!x.done_at && u.nobody" class="amber">▲ {{ t('incident.nobody') }}</span>
            <span v-else-if="!x.done_at && u.code !== record.custodian" class="soft">{{ t('incident.unsigned') }}</span>
            <a v-if="!x.done_at && u.phone" :href="`tel:${u.phone}`">{{ u.phone }}</a>
            <template v-if="mayTell(x, u)">
              <span v-if="called(x.n, u.code)" class="call">
                <input
                  v-model="call!.who"
                  class="input time"
                  maxlength="60"
                  autofocus
                  :aria-label="t('incident.toldWho', { unit: u.name })"
                  :placeholder="t('incident.toldWho', { unit: '' })"
                  @keydown.enter="write"
                >
                <input v-model="call!.at" type="time" class="input time" :aria-label="t('incident.when')">
                <button type="button" class="btn main small" :disabled="busy || !call!.who.trim()" @click="write">
                  {{ t('incident.told') }}
                </button>
              </span>
              <button
                v-else type="button" class="btn link small" :aria-label="`${t('incident.noteTold')}: ${u.name}, ${x.task}`"
                @click="dialled(x.n, u.code)"
              >
                {{ t('incident.noteTold') }}
              </button>
            </template>
            <span v-if="u.departed_at" class="green">{{ t('incident.departed', { time: hourMinute(u.departed_at) }) }}</span>
            <span v-if="u.arrived_at" class="green">{{ t('incident.arrived', { time: hourMinute(u.arrived_at) }) }}</span>
          </p>
          <div v-if="!x.units.length && !x.done_at" class="small amber row">
            ▲ {{ t('incident.noUnit') }}
            <ChoiceSelect
              v-if="may('tasks')"
              class="unit"
              :choices="units"
              :model-value="undefined"
              :label="t('incident.pickUnit')"
              :placeholder="t('incident.pickUnit')"
              @update:model-value="(v) => give(x, v)"
            />
          </div>
        </div>
        <span class="small" :class="x.look.tone">{{ x.look.text }} <template v-if="x.done_at">{{ x.done_by }}</template></span>
        <label v-if="late === x.n" class="small">{{ t('incident.happened') }} <input v-model="clock" type="time" class="input time"></label>
        <button
          v-else-if="x.next || x.may_finish" type="button" class="btn link small" :title="t('step.late')"
          :aria-label="`${t('incident.earlier')}: ${x.task}`" @click="begin(x.n)"
        >
          {{ t('incident.earlier') }}
        </button>
        <button
          v-if="x.next" type="button" class="btn main small" :disabled="busy" :aria-label="`${t(`incident.${x.next}`)}: ${x.task}`"
          @click="say(x, when(x.n)).then(told)"
        >
          {{ t(`incident.${x.next}`) }}
        </button>
        <button
          v-if="x.may_finish" type="button" class="btn small" :disabled="busy" :aria-label="`${t('incident.done')}: ${x.task}`"
          @click="finish(x.n, when(x.n)).then(told)"
        >
          {{ t('incident.done') }}
        </button>
      </li>
    </ul>
    <h2>{{ t('incident.resources') }} <span class="num">{{ resources.length }}</span></h2>
    <p v-if="!resources.length" class="soft">{{ t('incident.noResources') }}</p>
    <ul v-else>
      <li v-for="x in resources" :key="x.n" class="row">
        <span class="tag plain">{{ x.kind }}</span> <span class="grow">{{ x.name }} <small class="soft">{{ x.place }}</small></span>
        <a v-if="x.phone" class="num" :href="`tel:${x.phone}`">{{ t('near.call') }} {{ x.phone }}</a>
      </li>
    </ul>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </section>
</template>

<style scoped>
.incident { display: grid; gap: 8px; }
.people { display: flex; flex-wrap: wrap; align-items: center; gap: 8px 22px; padding-bottom: 10px; border-bottom: 1px solid var(--line); }
.people > p { display: grid; text-align: center; }
.people .grow { flex-basis: 100%; order: 1; }
.people b { font-size: 30px; line-height: 1.1; }
ul { padding: 0; list-style: none; }
li { min-height: 38px; padding: 6px 4px; border-top: 1px solid var(--line); }
.mine { background: var(--brand-pale); }
.unit { width: 220px; }
.time { display: inline-block; width: auto; }
.call { display: inline-flex; flex-wrap: wrap; gap: 6px; }
.unit-says > * { margin-left: 8px; }
</style>
