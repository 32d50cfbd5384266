<script setup lang="ts">
// A colleague takes the shift over at once, with a reason; the leader is told.
import { computed, ref } from 'vue'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import type { Shift } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ shift: Shift }>()
const emit = defineEmits<{ done: []; close: [] }>()
const reference = useReference()
const asked = computed(() => reference.kind('shift')?.steps.find((s) => s.id === 'relieve')?.inputs?.find((f) => f.key === 'reason'))
const reasons = computed(() => (asked.value ? reference.choices(asked.value) : []))
const staff = computed(() => props.shift.staff ?? [])
const from = ref(staff.value[0]?.id ?? '')
const reason = ref('')
const note = ref('')
const { busy, problem, run } = useTask()
const take = () =>
  run(async () => {
    await api.post('/records/{id}/steps/{step}', {
      path: { id: props.shift.id, step: 'relieve' },
      body: { inputs: { from: from.value, reason: reason.value }, note: note.value },
    })
    emit('done')
  })
</script>

<template>
  <form class="relief" @submit.prevent="take">
    <h2>{{ t('relief.title') }}</h2>
    <p>{{ t('relief.what', { leader: shift.leader?.name ?? t('bench.leader') }) }}</p>
    <fieldset v-if="staff.length > 1">
      <legend>{{ t('relief.who') }}</legend>
      <label v-for="u in staff" :key="u.id"><input v-model="from" type="radio" name="relief-from" :value="u.id"> {{ u.name }}</label>
    </fieldset>
    <p v-else>
      {{ t('relief.who') }} <b>{{ staff[0]?.name }}</b> <a v-if="staff[0]?.phone" class="num" :href="`tel:${staff[0].phone}`">
        ☎ {{ staff[0].phone }}
      </a>
    </p>
    <fieldset>
      <legend>{{ t('relief.why') }}</legend>
      <label v-for="c in reasons" :key="c.value">
        <input v-model="reason" type="radio" name="relief-reason" :value="c.value" required> {{ c.text }}
      </label>
    </fieldset>
    <div class="field">
      <label for="relief-note">{{ t('step.note') }}</label>
      <textarea id="relief-note" v-model="note" rows="2" maxlength="4000" />
    </div>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="row">
      <button type="submit" class="btn main" :disabled="busy || !reason">{{ t('relief.take') }}</button>
      <button type="button" class="btn" @click="emit('close')">{{ t('common.cancel') }}</button>
    </p>
  </form>
</template>

<style scoped>
.relief { display: grid; gap: 12px; }
fieldset { display: flex; flex-wrap: wrap; gap: 2px 18px; margin: 0; padding: 0; border: 0; }
legend { padding: 0; font-weight: 600; }
fieldset label { display: inline-flex; gap: 8px; align-items: center; min-height: 40px; cursor: pointer; }
input[type=radio] { width: 20px; height: 20px; }
</style>
