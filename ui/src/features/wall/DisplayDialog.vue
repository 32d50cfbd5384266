<script setup lang="ts">
// What a display is called, and how its wall is built: from that the wall
// takes its text sizes, and keeps panels off the bezels.
import { computed, reactive } from 'vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import NumberInput from '../../kit/NumberInput.vue'
import { api } from '../../shared/api'
import { useBasis } from '../../shared/basis'
import { useTask } from '../../shared/resource'
import type { Display } from '../../shared/types'
import { fontFor } from '../../wall/sight'
import { t } from './words'

const props = defineProps<{ display: Display }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { busy, problem, run } = useTask()
/** In the units that people read off a data sheet. */
const formOf = ({ name, address, room, geometry: g }: Display) => ({
  name,
  address: address ?? '',
  room: !!room,
  columns: g.columns || 1,
  rows: g.rows || 1,
  bezel: g.bezel_um / 1000,
  pitch: g.pitch_um / 1000,
  seat: g.seat_cm / 100,
  wide: (g.wide_pm || 1000) / 1000,
})
const form = reactive(formOf(props.display))
const values = computed({ get: () => ({ ...form }), set: (to) => Object.assign(form, to) })
const stored = async () => (await api.get('/displays')).items.find((d) => d.id === props.display.id) ?? props.display
const basis = useBasis(values, async () => formOf(await stored()), props.display.version)
const geometry = computed(() => ({
  columns: form.columns,
  rows: form.rows,
  bezel_um: Math.round(form.bezel * 1000),
  pitch_um: Math.round(form.pitch * 1000),
  seat_cm: Math.round(form.seat * 100),
  wide_pm: form.wide === 1 ? undefined : Math.round(form.wide * 1000),
}))
const font = computed(() => fontFor(geometry.value, 20))
const fields = [
  { key: 'columns', min: 1, max: 16, step: 1 }, { key: 'rows', min: 1, max: 16, step: 1 },
  { key: 'bezel', min: 0, max: 50, step: 0.1 }, { key: 'pitch', min: 0, max: 10, step: 0.01 }, { key: 'seat', min: 0, max: 50, step: 0.5 },
  { key: 'wide', min: 0.2, max: 5, step: 0.01 },
] as const
const save = () =>
  run(async () => {
    const body = { name: form.name, address: form.address, room: form.room, geometry: geometry.value }
    await basis.save((version) => api.put('/displays/{id}', { path: { id: props.display.id }, body, version }))
    emit('done')
  })
</script>

<template>
  <ModalDialog :title="t('screen.about')" @close="emit('close')">
    <!-- A measure may be finer than the step of its arrows. -->
    <form class="fields" novalidate @submit.prevent="save">
      <label for="display-name">{{ t('admin.displayName') }}</label>
      <input id="display-name" v-model="form.name" class="input" maxlength="60" autocomplete="off">
      <label for="display-address">{{ t('screen.address') }}</label>
      <input
        id="display-address" v-model="form.address" class="input" maxlength="60" :placeholder="t('screen.anywhere')" autocomplete="off"
      >
      <label class="check whole"><input v-model="form.room" type="checkbox">{{ t('screen.room') }}</label>
      <template v-for="f in fields" :key="f.key">
        <label :for="`display-${f.key}`">{{ t(`screen.wall.${f.key}`) }}</label>
        <NumberInput :id="`display-${f.key}`" v-model="form[f.key]" :min="f.min" :max="f.max" :step="f.step" />
      </template>
      <p class="whole soft">{{ font ? t('screen.font', { n: font }) : t('screen.fontUsual') }}</p>
      <p v-if="problem" class="whole error" role="alert">{{ problem }}</p>
    </form>
    <template #footer>
      <button type="button" class="btn" @click="emit('close')">{{ t('common.cancel') }}</button>
      <button type="button" class="btn main" :disabled="!form.name.trim() || busy" @click="save">{{ t('screen.save') }}</button>
    </template>
  </ModalDialog>
</template>

<style scoped>
.fields { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 10px 16px; align-items: center; }
.whole { grid-column: 1 / -1; }
</style>
