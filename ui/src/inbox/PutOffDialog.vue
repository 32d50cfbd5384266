<script setup lang="ts">
// Chooses the day until which rows are put off.
import { computed, ref } from 'vue'
import ModalDialog from '../kit/ModalDialog.vue'
import { fieldErrors } from '../shared/api'
import { date, dateTime } from '../shared/i18n'
import { now } from '../shared/live'
import { useTask } from '../shared/resource'
import { putOff } from './putoff'
import { dueOf, nameOf, type InboxRow } from './rows'
import { t } from './words'

const props = defineProps<{ rows: InboxRow[] }>()
const emit = defineEmits<{ close: []; done: [] }>()
const after = (days: number) => date(now() + days * 86_400_000)
const usual = [[after(1), 'inbox.tomorrow'], [after(3), 'inbox.threeDays'], [after(7), 'inbox.week']] as const
const until = ref(after(1))
const title = props.rows.length > 1
  ? t('inbox.putOffChosen', { n: props.rows.length })
  : t('inbox.putOffOne', { what: nameOf(props.rows[0]) })
const missed = computed(() => props.rows.map(dueOf).filter((due) => due > now() && date(due) < until.value).sort((a, b) => a - b)[0])
const { busy, problem, run } = useTask()
const refused = ref('')
const send = () => run(async () => {
  await putOff(props.rows, until.value).catch((e: unknown) => {
    refused.value = Object.values(fieldErrors(e))[0] ?? ''
    throw e
  })
  emit('done')
})
</script>

<template>
  <ModalDialog :title="title" @close="emit('close')">
    <form id="put-off" class="choice" @submit.prevent="send">
      <p class="row">
        <button
          v-for="[day, name] in usual" :key="day" type="button" class="btn" :class="{ main: day === until }" :aria-pressed="day === until"
          @click="until = day"
        >
          {{ t(name) }}
        </button>
      </p>
      <label class="field">{{ t('inbox.until') }} <input v-model="until" type="date" required :min="after(1)" :max="after(90)"></label>
      <p class="soft">{{ t('inbox.putOffWhy') }}</p>
      <p v-if="missed" class="note">▲ {{ t('inbox.dueBefore', { time: dateTime(missed) }) }}</p>
      <p v-if="problem" class="error" role="alert">{{ refused || problem }}</p>
    </form>
    <template #footer>
      <button type="submit" form="put-off" class="btn main" :disabled="busy">{{ t('inbox.putOff') }}</button>
    </template>
  </ModalDialog>
</template>

<style scoped>
.choice { display: grid; gap: 10px; }
</style>
