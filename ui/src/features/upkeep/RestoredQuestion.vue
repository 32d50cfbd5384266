<script setup lang="ts">
// The one question after a restore: which keys, displays and emergency codes still hold. Nothing is chosen beforehand.
import { computed, reactive } from 'vue'
import ConfirmButton from '../../kit/ConfirmButton.vue'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { t, type Key } from './words'

const props = defineProps<{ items: { kind: string; id: string; name: string }[] }>()
const emit = defineEmits<{ changed: [] }>()
const answers = useSession().has('system_admin')
const holds = reactive<Record<string, boolean>>({})
const complete = computed(() => props.items.every((item) => item.id in holds))
const revoke = computed(() => props.items.map((item) => item.id).filter((id) => holds[id] === false))
const { busy, problem, run } = useTask()
const send = () => run(() => api.post('/restore-review/answer', { body: { revoke: revoke.value } }).finally(() => emit('changed')))
</script>

<template>
  <table class="data">
    <tbody>
      <tr v-for="item in items" :key="item.id">
        <td>{{ t(`restored.${item.kind}` as Key) }}</td>
        <td>{{ item.kind === 'codes' ? t('restored.codes.name') : item.name }}</td>
        <td v-if="answers">
          <div role="radiogroup" :aria-label="item.name">
            <label><input v-model="holds[item.id]" type="radio" :name="item.id" :value="true"> {{ t('restored.holds') }}</label>
            <label><input v-model="holds[item.id]" type="radio" :name="item.id" :value="false"> {{ t('restored.revoke') }}</label>
          </div>
        </td>
      </tr>
    </tbody>
  </table>
  <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  <ConfirmButton
    v-if="answers" class="main" :disabled="busy || !complete" :text="t('restored.answer')"
    :question="t('restored.answer.sure', { n: revoke.length })" @confirm="send"
  />
  <p v-else class="soft">{{ t('restored.answer.who') }}</p>
</template>

<style scoped>
table { width: auto; margin: 8px 0; }
label { margin-right: 16px; white-space: nowrap; }
</style>
