<script setup lang="ts">
// A new account, or the grants of one: each a role in an organisation.
import { computed, ref } from 'vue'
import ChoiceSelect from '../../forms/ChoiceSelect.vue'
import { api, fieldErrors, newKey } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { optionText, useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import type { Account } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ account: Account | null }>()
const emit = defineEmits<{ done: [Account]; close: [] }>()
const reference = useReference()
const home = useSession().session!.box.organisation
const username = ref('')
const name = ref('')
const phone = ref('')
const grants = ref(
  props.account?.grants.map((g) => ({ role: g.role, organisation: g.organisation })) ?? [{ role: 'duty_officer', organisation: home }],
)
const errors = ref<Record<string, string>>({})
const { busy, problem, run } = useTask()
const key = newKey()
const roles = computed(() => (reference.catalogue?.roles ?? []).map((r) => ({ value: r.code, text: optionText(r) })))

const save = () =>
  run(async () => {
    try {
      emit(
        'done',
        props.account
          ? await api.post('/accounts/{id}/grants', { path: { id: props.account.id }, body: { grants: grants.value }, key })
          : await api.post('/accounts', {
              body: { username: username.value, name: name.value, phone: phone.value || undefined, grants: grants.value },
              key,
            }),
      )
    } catch (e) {
      errors.value = fieldErrors(e)
      throw e
    }
  })
</script>

<template>
  <el-dialog
    :model-value="true"
    width="640px"
    :title="account ? `${t('admin.grants')}${t('mark.colon')}${account.name}` : t('admin.newAccount')"
    @close="emit('close')"
  >
    <el-form label-position="top" class="form" @submit.prevent="save">
      <template v-if="!account">
        <div class="three">
          <el-form-item :label="t('sign.user')" label-for="acc-user" required :error="errors.username">
            <el-input id="acc-user" v-model="username" maxlength="32" autocomplete="off" />
          </el-form-item>
          <el-form-item :label="t('sign.name')" label-for="acc-name" required :error="errors.name">
            <el-input id="acc-name" v-model="name" maxlength="40" />
          </el-form-item>
          <el-form-item :label="t('admin.phone')" label-for="acc-phone" :error="errors.phone">
            <el-input id="acc-phone" v-model="phone" maxlength="20" />
          </el-form-item>
        </div>
      </template>
      <fieldset>
        <legend>{{ t('admin.role') }}</legend>
        <div v-for="(g, i) in grants" :key="i" class="grant">
          <ChoiceSelect v-model="g.role" :choices="roles" :label="t('admin.role')" />
          <ChoiceSelect v-model="g.organisation" :choices="reference.orgChoices()" :label="t('admin.organisation')" />
          <el-button :disabled="grants.length === 1" @click="grants.splice(i, 1)">{{ t('form.remove') }}</el-button>
        </div>
        <el-button plain @click="grants.push({ role: '', organisation: home })">＋ {{ t('admin.addGrant') }}</el-button>
      </fieldset>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    </el-form>
    <template #footer>
      <el-button @click="emit('close')">{{ t('common.cancel') }}</el-button>
      <el-button type="primary" :loading="busy" @click="save">{{ t('form.save') }}</el-button>
    </template>
  </el-dialog>
</template>

<style scoped>
.form { display: grid; gap: 14px; }
.three { display: grid; grid-template-columns: repeat(3, 1fr); gap: 12px; }
fieldset { margin: 0; padding: 12px; border: 1px solid var(--line); border-radius: 6px; }
legend { padding: 0 6px; font-weight: 600; }
.grant { display: grid; grid-template-columns: 1fr 1fr auto; gap: 10px; margin-bottom: 10px; }
</style>
