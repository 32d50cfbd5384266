<script setup lang="ts">
// The whole first run of a township that has a token. The county is asked first, so a wrong token leaves the box as it was.
import { computed, ref } from 'vue'
import FormField from '../kit/FormField.vue'
import { api, fieldErrors, newKey } from '../shared/api'
import { useTask } from '../shared/resource'
import type { Sheet } from '../shared/types'
import { adminsOf, complete, type Admins } from './admins'
import StepAdmins from './StepAdmins.vue'
import { t } from './words'

const admins = defineModel<Admins>('admins', { required: true })
const emit = defineEmits<{ founded: [sheet: Sheet] }>()
const code = ref('')
const token = ref('')
const errors = ref<Record<string, string>>({})
const { busy, problem, run } = useTask()

const filled = computed(() => code.value.trim().length >= 4 && !!token.value.trim() && complete(admins.value))
const found = () => run(async () => {
  if (!filled.value) return
  errors.value = {}
  try {
    const invited = await api.post('/setup/token', { body: { code: code.value, token: token.value }, key: newKey(), anonymous: true })
    const sheet = await api.post('/setup', {
      body: {
        ...invited,
        name: invited.organisation, // The county's record replaces it when the box has joined.
        token: token.value,
        code: code.value,
        ...adminsOf(admins.value),
      },
      key: newKey(),
      anonymous: true,
    })
    emit('founded', sheet)
  } catch (e) {
    errors.value = fieldErrors(e)
    throw e
  }
})
</script>

<template>
  <form class="card page" @submit.prevent="found">
    <p class="note">{{ t('first.joinHint') }}</p>
    <div class="codes">
      <FormField :label="t('setup.code')" control="j-code" required :error="errors.code">
        <input id="j-code" v-model="code" class="input" autocomplete="off" maxlength="16">
        <p class="soft small">{{ t('setup.codeHint') }}</p>
      </FormField>
      <FormField :label="t('county.token')" control="j-token" required :error="errors.token ?? errors.organisation">
        <textarea
          id="j-token" v-model="token" class="input" :rows="3" maxlength="2000" spellcheck="false" :placeholder="t('county.tokenHint')"
          autocomplete="off"
        />
      </FormField>
    </div>
    <h2>{{ t('setup.admins') }}</h2>
    <StepAdmins v-model="admins" :errors="errors" />
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <footer class="row">
      <span class="grow" />
      <button type="submit" class="btn main" :disabled="!filled || busy">{{ t('first.submit') }}</button>
    </footer>
  </form>
</template>

<style scoped>
.page { display: grid; gap: 16px; padding: 26px; }
.codes { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 2fr); gap: 16px; align-items: start; }
</style>
