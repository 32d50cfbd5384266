<script setup lang="ts">
// Adds the people of a pasted table to one side. Somebody who is a party already is completed, not added again.
import { computed, ref } from 'vue'
import { only, type CaseForm } from './form'
import { useParties } from './parties'
import { t } from './words'
import { isSame, readRoster } from './roster'

const props = defineProps<{ form: CaseForm }>()
const { standing, all, has, of, side, set, add } = useParties(props.form)
const open = ref(false)
const text = ref('')
const problem = ref('')
const list = computed(() => readRoster(text.value))
const sumsWait = computed(() => !has('amount') && list.value.people.some((person) => 'amount' in person))

function take(role: string) {
  const free = side(role)
  const claim = (fits: (n: number) => boolean) => (free.some(fits) ? free.splice(free.findIndex(fits), 1)[0] : undefined)
  const places = list.value.people.map((person) =>
    claim((n) => isSame({ name: of(n, 'name'), idcard: of(n, 'idcard') }, person)) ?? claim((n) => !standing.includes(n) && !of(n, 'name')))
  const n = all.value.length + places.filter((place) => place === undefined).length
  const max = props.form.field('parties').field.max!
  problem.value = n > max ? t('tooMany', { n, max }) : ''
  if (problem.value) return
  list.value.people.forEach((person, i) => set(places[i] ?? add(role), only(person, has)))
  open.value = false
}
</script>

<template>
  <p class="row">
    <slot />
    <button type="button" class="btn small" :aria-expanded="open" @click="open = !open">{{ t('paste') }}</button>
    <span class="soft small">{{ t('leftBlank') }}</span>
  </p>
  <div v-if="open" class="pile paste">
    <label class="small" for="roster">{{ t('pasteHow') }}</label>
    <p v-if="standing.some((n) => form.record.fields[`parties/${n}/name`]?.hidden)" class="note">{{ t('withheld') }}</p>
    <textarea id="roster" v-model="text" class="input" :rows="5" wrap="off" autocomplete="off" />
    <p v-if="list.people.length" class="row">
      <button v-for="role in ['applicant', 'respondent'] as const" :key="role" type="button" class="btn small" @click="take(role)">
        {{ t('addAs', { n: list.people.length, side: t(role) }) }}
      </button>
    </p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </div>
  <div v-if="list.remarks.length || sumsWait" class="note small paste" role="status">
    <p v-if="sumsWait">{{ t('sumsWait') }}</p>
    <p v-for="(r, i) in list.remarks" :key="i">{{ t(r.what, { line: r.line, text: r.text }) }}</p>
  </div>
</template>

<style scoped>
.paste { gap: 6px; margin-top: 6px; }
</style>
