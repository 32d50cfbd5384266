<script setup lang="ts">
// Gives all of one person's shifts between two days to a stand-in.
import { ref } from 'vue'
import FieldInput from '../../forms/FieldInput.vue'
import { useSubmitKey } from '../../forms/submitkey'
import ModalDialog from '../../kit/ModalDialog.vue'
import { api, fieldErrors, newKey } from '../../shared/api'
import { date } from '../../shared/i18n'
import { now } from '../../shared/live'
import { showMistake } from '../../shared/mistakes'
import { useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import type { Field } from '../../shared/types'
import { t } from './words'

const emit = defineEmits<{ done: [shifts: number]; close: [] }>()
const day = 24 * 3600_000
const field = (key: string, title: string, type: Field['type'], table?: string): Field =>
  ({ key, type, table, future: true, title: { zh: title, en: title } })
const fields = [
  field('person', t('away.person'), 'account'),
  field('stand_in', t('away.standIn'), 'account'),
  field('from', t('away.from'), 'date'),
  field('to', t('away.to'), 'date'),
  field('reason', t('away.reason'), 'code', 'swap_reason'),
]
const values = ref({ person: useSession().session!.user.id, stand_in: '', from: date(now()), to: date(now() + 6 * day), reason: 'duty' })
const errors = ref<Record<string, string>>({})
const { busy, problem, run } = useTask()
let key = newKey()
function set(path: string, value: unknown) {
  values.value = { ...values.value, [path]: value ?? '' }
  delete errors.value[path]
  key = newKey()
}
const save = () => run(async () => {
  try {
    emit('done', (await api.post('/duty/absences', { body: values.value, key })).shifts)
  } catch (e) {
    errors.value = fieldErrors(e)
    void showMistake()
    throw e
  }
})
useSubmitKey(save)
</script>

<template>
  <ModalDialog :title="t('away.title')" @close="emit('close')">
    <el-form label-position="top" class="fields" @submit.prevent>
      <p class="soft">{{ t('away.hint') }}</p>
      <FieldInput v-for="f in fields" :key="f.key" :field="f" :path="f.key" :values="values" :errors="errors" required @change="set" />
    </el-form>
    <template #footer>
      <button type="button" class="btn" @click="emit('close')">{{ t('common.cancel') }}</button>
      <button type="button" class="btn main" :aria-busy="busy" @click="save">{{ t('away.save') }} <kbd>Ctrl+Enter</kbd></button>
    </template>
    <template #notes><p v-if="problem" class="error" role="alert">{{ problem }}</p></template>
  </ModalDialog>
</template>

<style scoped>
.fields { display: grid; grid-template-columns: repeat(auto-fill, minmax(200px, 1fr)); gap: 12px 16px; }
.fields > p { grid-column: 1 / -1; }
</style>
