<script setup lang="ts">
// Which roles need a second factor, and how long a password lasts.
import { computed, ref } from 'vue'
import TextField from '../../forms/TextField.vue'
import LoadState from '../../kit/LoadState.vue'
import { api } from '../../shared/api'
import { useResource, useTask } from '../../shared/resource'
import { optionText, useReference } from '../../shared/stores/reference'
import { t } from './words'

const reference = useReference()
const roles = computed(() => reference.table('role').filter((r) => reference.catalogue?.roles.some((role) => role.code === r.code)))
const required = ref<string[]>([])
const days = ref<string | number>('')
const saved = ref(false)
const { data, problem: unread, trace, load } = useResource(async () => {
  const rules = await api.get('/sign-in/rules')
  required.value = rules.second_factor
  days.value = rules.password_days || ''
  return rules
})
const { busy, problem, run } = useTask()
const save = () => run(async () => {
  await api.put('/sign-in/rules', { body: { second_factor: required.value, password_days: Number(days.value) } })
  saved.value = true
})
</script>

<template>
  <div v-if="!data" class="card"><LoadState :problem="unread" :trace="trace" @retry="load" /></div>
  <form v-else class="card pile rules" @submit.prevent="save" @input="saved = false">
    <h2 id="factor-roles">{{ t('factorRoles') }}</h2>
    <p class="soft">{{ t('factorHint') }}</p>
    <fieldset class="roles" aria-labelledby="factor-roles">
      <label v-for="r in roles" :key="r.code"><input v-model="required" type="checkbox" :value="r.code"> {{ optionText(r) }}</label>
    </fieldset>
    <TextField v-model="days" class="days" type="number" :label="t('passwordDays')" />
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="row">
      <button type="submit" class="btn main" :disabled="busy">{{ t('saveRules') }}</button>
      <b v-if="saved" class="green" role="status">✓ {{ t('rulesSaved') }}</b>
    </p>
  </form>
</template>

<style scoped src="./signin.css" />
<style scoped>
.roles { display: grid; grid-template-columns: repeat(auto-fill, minmax(200px, 1fr)); gap: 10px 16px; }
.days { max-width: 420px; }
</style>
