<script setup lang="ts">
// The roll-call: everybody of the shift is called, the answers are one check
// of the post.
import { computed, reactive } from 'vue'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { optionText, useReference } from '../../shared/stores/reference'
import type { Shift } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ shift: Shift }>()
const emit = defineEmits<{ done: [] }>()
const reference = useReference()
const { busy, problem, run } = useTask()
const people = computed(() =>
  [props.shift.leader, ...(props.shift.staff ?? [])].filter((u, i, all) => u && all.findIndex((x) => x?.id === u.id) === i).map((u) => u!),
)
const results = computed(() => reference.table('duty_check_result'))
const answers = reactive<Record<string, string>>({})
const whole = computed(() => people.value.every((u) => answers[u.id]))
/** The post is as well manned as whoever answered worst. */
const worst = computed(() => ['absent', 'unreachable', 'on_post'].find((code) => Object.values(answers).includes(code)))

const save = () =>
  run(async () => {
    const note = people.value.map((u) => `${u.name} ${reference.label('duty_check_result', answers[u.id])}`).join(t('mark.also'))
    await api.post('/records/{id}/steps/{step}', {
      path: { id: props.shift.id, step: 'check' },
      body: { fields: { check_result: worst.value }, note },
    })
    for (const id of Object.keys(answers)) delete answers[id]
    emit('done')
  })
</script>

<template>
  <section class="card call">
    <h2>{{ t('rollcall.title') }}</h2>
    <fieldset v-for="u in people" :key="u.id">
      <legend>
        {{ u.name }} <a v-if="u.phone" class="num" :href="`tel:${u.phone}`">{{ t('near.call') }} {{ u.phone }}</a>
        <span v-else class="soft small">{{ t('rollcall.noPhone') }}</span>
      </legend>
      <label v-for="r in results" :key="r.code">
        <input v-model="answers[u.id]" type="radio" :name="`roll-${u.id}`" :value="r.code"> {{ optionText(r) }}
      </label>
    </fieldset>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="row">
      <button type="button" class="btn main" :disabled="!whole || busy" @click="save">{{ t('rollcall.save') }}</button>
      <span v-if="shift.checked" class="soft small">{{ t('rollcall.last') }} {{ shift.checked }}</span>
    </p>
  </section>
</template>

<style scoped>
.call { display: grid; gap: 10px; }
fieldset { display: flex; flex-wrap: wrap; gap: 4px 16px; border: 0; padding: 0; margin: 0; min-width: 0; }
legend { padding: 0; font-weight: 600; }
label { display: inline-flex; gap: 6px; align-items: center; min-height: 28px; cursor: pointer; }
input { width: 18px; height: 18px; }
</style>
