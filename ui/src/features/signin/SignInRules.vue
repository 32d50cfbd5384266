<script setup lang="ts">
// Which roles need a second factor, and how long a password lasts.
import { computed, ref } from 'vue'
import TextField from '../../forms/TextField.vue'
import LoadState from '../../kit/LoadState.vue'
import { api } from '../../shared/api'
import { useBasis } from '../../shared/basis'
import { useResource, useTask } from '../../shared/resource'
import { optionText, useReference } from '../../shared/stores/reference'
import { t } from './words'

const reference = useReference()
const roles = computed(() => reference.table('role').filter((r) => reference.catalogue?.roles.some((role) => role.code === r.code)))
const form = ref({ required: [] as string[], days: '' as string | number })
const saved = ref(false)
const basis = useBasis(form, async (version) => {
  const rules = await api.get('/sign-in/rules', { version })
  return { required: rules.second_factor, days: rules.password_days || '' }
})
const { data, problem: unread, trace, load } = useResource(basis.load)
const { busy, problem, run } = useTask()
const save = () => run(async () => {
  const body = { second_factor: form.value.required, password_days: Number(form.value.days) }
  await basis.save((version) => api.put('/sign-in/rules', { body, version }))
  saved.value = true
})
</script>

<template>
  <div v-if="!data" class="card"><LoadState :problem="unread" :trace="trace" @retry="load" /></div>
  <form v-else class="card pile rules" @submit.prevent="save" @input="saved = false">
    <h2 id="factor-roles">{{ t('factorRoles') }}</h2>
    <p class="soft">{{ t('factorHint') }}</p>
    <fieldset class="roles" aria-labelledby="factor-roles">
      <label v-for="r in roles" :key="r.code"><input v-model="form.required" type="checkbox" :value="r.code"> {{ optionText(r) }}</label>
    </fieldset>
    <TextField v-model="form.days" class="days" type="number" :label="t('passwordDays')" />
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
