<script setup lang="ts">
// What is done to a box of the county: what it means first, then the button.
import { computed, reactive, ref } from 'vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import type { County, CountyBox } from '../../shared/types'
import { toleranceText, type Deed } from './boxes'
import { t } from './words'

const props = defineProps<{ deed: Deed; box: CountyBox; county: County }>()
const emit = defineEmits<{ done: []; close: [] }>()
const reference = useReference()
const { busy, problem, run } = useTask()
const organisation = ref(props.box.organisation)
const revoked = ref(false)
const typed = ref('')
const second = reactive({ username: '', password: '', code: '' })

const name = computed(() => props.box.organisation_name)
const votes = computed(() => ({ promote: 1, demote: -1 } as Partial<Record<Deed, number>>)[props.deed])
const after = computed(() => props.county.voters + (votes.value ?? 0))
const ready = computed(() => props.deed !== 'remove' || typed.value.trim() === name.value && !!second.username && !!second.password)

const act = () =>
  run(async () => {
    const path = { id: props.box.origin }
    if (props.deed === 'lead') await api.post('/county/boxes/{id}/lead', { path })
    else if (props.deed === 'seat') await api.post('/county/boxes/{id}/seat', { path, body: { organisation: organisation.value } })
    else if (props.deed === 'remove')
      await api.post('/county/boxes/{id}/remove', { path, body: { revoked: revoked.value, countersign: second } })
    else await api.put('/county/boxes/{id}/vote', { path, body: { votes: props.deed === 'promote' } })
    emit('done')
  })
</script>

<template>
  <ModalDialog :title="`${t(`deed.${deed}`)}${t('mark.colon')}${name}`" @close="emit('close')">
    <form class="pile" @submit.prevent="act">
      <p>{{ t(`meaning.${deed}`, { name }) }}</p>
      <template v-if="votes">
        <p><b>{{ t('county.after') }}</b> {{ toleranceText(after) }}</p>
        <p v-if="after % 2 === 0" class="note">{{ t('county.even') }}</p>
      </template>
      <label v-if="deed === 'seat'" class="named">
        {{ t('county.seatOf') }}
        <ChoiceSelect v-model="organisation" :choices="reference.orgChoices(['county', 'township'])" :label="t('county.seatOf')" />
      </label>
      <template v-if="deed === 'remove'">
        <label class="check"><input v-model="revoked" type="checkbox">{{ t('county.revoke') }}</label>
        <p v-if="revoked" class="error">{{ t('county.revokeHint') }}</p>
        <label class="named">{{ t('county.type', { name }) }} <input v-model="typed" class="input" autocomplete="off"></label>
        <fieldset>
          <legend>{{ t('county.second') }}</legend>
          <label class="named">
            {{ t('sign.user') }}
            <input v-model="second.username" class="input" autocomplete="off" maxlength="64">
          </label>
          <label class="named">
            {{ t('sign.password') }}
            <input v-model="second.password" type="password" class="input" autocomplete="new-password" maxlength="128">
          </label>
          <label class="named">
            {{ t('sign.secondIfAny') }}
            <input v-model="second.code" class="input" autocomplete="off" maxlength="32">
          </label>
        </fieldset>
      </template>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    </form>
    <template #footer>
      <button type="button" class="btn" @click="emit('close')">{{ t('common.cancel') }}</button>
      <button type="button" class="btn" :disabled="!ready || busy" :class="deed === 'remove' ? 'danger' : 'main'" @click="act">
        {{ t(`deed.${deed}`) }}
      </button>
    </template>
  </ModalDialog>
</template>

<style scoped>
.named { display: grid; gap: 4px; }
fieldset { display: grid; grid-template-columns: 1fr 1fr; gap: 4px 12px; margin: 0; padding: 0; border: 0; }
legend { padding: 0 0 6px; font-weight: 600; }
</style>
