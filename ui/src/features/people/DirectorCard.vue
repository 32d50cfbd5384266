<script setup lang="ts">
// Who directs the centre. Nobody widens their own rights alone, so naming oneself takes a second person.
import { computed, reactive, ref, watch } from 'vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import FormField from '../../kit/FormField.vue'
import { api } from '../../shared/api'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import type { Account } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ accounts?: Account[] }>()
const session = useSession()
const workbench = useWorkbench()
const { data, problem: unread, load } = useResource(() => api.get('/director'), [() => props.accounts])
const { busy, problem, run } = useTask()
const nobody = 'nobody'
const stored = computed(() => (data.value?.answered ? data.value.user || nobody : undefined))
const chosen = ref<string>()
watch(stored, (now) => { chosen.value = now }, { immediate: true })
const choices = computed(() => [
  { value: nobody, text: t('director.nobody') },
  ...(data.value?.candidates ?? []).map((c) => ({ value: c.id, text: c.name, hint: c.username })),
])
const changed = computed(() => !!chosen.value && chosen.value !== stored.value)
const self = computed(() => changed.value && chosen.value === session.session?.user.id)
const second = reactive({ username: '', password: '', code: '' })
const save = () => run(async () => {
  const body = { user: chosen.value === nobody ? '' : chosen.value!, countersign: self.value ? { ...second } : undefined }
  await api.put('/director', { body })
  second.password = second.code = ''
  workbench.tick++ // The inbox no longer asks.
  await load()
})
</script>

<template>
  <form class="card director" @submit.prevent="save">
    <div class="row">
      <label for="director"><b>{{ t('director.title') }}</b></label>
      <ChoiceSelect id="director" v-model="chosen" class="who" :choices="choices" :placeholder="t('director.open')" required />
      <button v-if="changed" type="submit" class="btn main" :disabled="busy">{{ t('director.save') }}</button>
      <span class="soft">{{ t('director.hint') }}</span>
    </div>
    <fieldset v-if="self">
      <legend>{{ t('director.second') }}</legend>
      <FormField :label="t('sign.user')" control="second-name" required>
        <input id="second-name" v-model="second.username" class="input" autocomplete="off" maxlength="64" required>
      </FormField>
      <FormField :label="t('sign.password')" control="second-password" required>
        <input
          id="second-password" v-model="second.password" type="password" class="input" autocomplete="new-password" maxlength="128" required
        >
      </FormField>
      <FormField :label="t('sign.secondIfAny')" control="second-code">
        <input id="second-code" v-model="second.code" class="input" autocomplete="off" maxlength="32">
      </FormField>
    </fieldset>
    <p v-if="problem || unread" class="error" role="alert">{{ problem || unread }}</p>
  </form>
</template>

<style scoped>
.director { display: grid; gap: 10px; }
.who { width: 200px; }
fieldset { display: grid; grid-template-columns: repeat(auto-fill, minmax(210px, 1fr)); gap: 12px; margin: 0; padding: 0; border: 0; }
legend { padding: 0 0 6px; }
</style>
