<script setup lang="ts">
// The one form for a new colleague, and for changing one, and for giving a contact a login.
import { computed, reactive, ref, watch } from 'vue'
import { useSubmitKey } from '../../forms/submitkey'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import { api, fieldErrors, newKey, sentence } from '../../shared/api'
import { same, useBasis } from '../../shared/basis'
import { useTask } from '../../shared/resource'
import { optionText, useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import type { Account } from '../../shared/types'
import { t } from './words'

type GrantDraft = { role?: string; organisation?: string }
const props = defineProps<{ account: Account | null; login?: boolean }>()
const emit = defineEmits<{ done: [Account]; close: [] }>()
const reference = useReference()
const session = useSession().session!
const home = session.grants[0]?.organisation ?? session.box.organisation
const own = props.account?.id === session.user.id
const name = ref(props.account?.name ?? '')
const phone = ref(props.account?.phone ?? '')
const post = ref(props.account?.post ?? '')
const grants = reactive<GrantDraft[]>(props.account?.grants.map(({ role, organisation }) => ({ role, organisation })) ?? [{}])
const errors = ref<Record<string, string>>({})
const { busy, problem, run } = useTask()
const key = newKey()
const roles = computed(() => {
  const given = reference.table('role').filter((r) => reference.catalogue?.roles.some((role) => role.code === r.code))
  return given.map((r) => ({ value: r.code, text: optionText(r), pinyin: r.pinyin, initials: r.initials }))
})

// These roles work for the whole township. The others get no default, because the township would give them too much.
const townshipRoles = ['duty_officer', 'leader', 'petition_officer', 'county_officer', 'system_admin', 'security_admin', 'audit_admin']
const unitOf = (g: GrantDraft) => g.organisation || (townshipRoles.includes(g.role ?? '') ? home : undefined)

// Each role is one word here, so that those which two people added or removed are merged one by one.
const wordOf = (g: GrantDraft) => `${g.role}@${unitOf(g)}`
const values = computed({
  get: () => ({ name: name.value, phone: phone.value, post: post.value, grants: grants.map(wordOf) }),
  set(to) {
    name.value = to.name
    phone.value = to.phone
    post.value = to.post
    grants.splice(0, grants.length, ...to.grants.map((word) => ({ role: word.split('@')[0], organisation: word.split('@')[1] })))
  },
})
const basis = useBasis(values, async () => {
  const stored = (await api.get('/accounts')).items.find((a) => a.id === props.account?.id) ?? props.account!
  return { name: stored.name, phone: stored.phone ?? '', post: stored.post ?? '', grants: stored.grants.map(wordOf) }
}, props.account?.version)

const lacksLogin = !props.account || !!props.account.contact
const asksLogin = ref(props.login)
const administers = computed(() => !props.account && grants.some((g) => g.role?.endsWith('_admin')))
const getsLogin = computed(() => lacksLogin && (asksLogin.value || administers.value))

// The user name follows the name until somebody types one.
const username = ref(props.account?.username ?? '')
const typedUsername = ref(false)
let proposing: Promise<void> = Promise.resolve()
watch(name, (asked) => {
  if (props.account || typedUsername.value) return
  proposing = proposing.then(async () => {
    if (asked !== name.value) return
    try {
      const proposal = asked.trim() ? (await api.post('/accounts/username', { body: { name: asked } })).username : ''
      if (!typedUsername.value) username.value = proposal
    } catch (e) {
      if (!typedUsername.value) username.value = ''
      problem.value = sentence(e)
    }
  })
})

function missing(): Record<string, string> {
  if (!name.value.trim()) return { name: t('colleague.needName') }
  if (grants.some((g) => !g.role || !unitOf(g))) return { grants: t('colleague.needRole') }
  return !getsLogin.value || username.value ? {} : { username: t('colleague.needUser') }
}
async function send(): Promise<Account> {
  const wanted = grants.map((g) => ({ role: g.role!, organisation: unitOf(g)! }))
  if (!props.account) {
    const body = { name: name.value, phone: phone.value || undefined, post: post.value || undefined, grants: wanted }
    return api.post('/accounts', { body: getsLogin.value ? { ...body, username: username.value } : { ...body, contact: true }, key })
  }
  const path = { id: props.account.id }
  const saved = await basis.save(async (version) => {
    const changed = (key: 'name' | 'phone' | 'post') => (values.value[key] === basis.base.value[key] ? undefined : values.value[key])
    const body = {
      name: changed('name'), phone: changed('phone'), post: changed('post'), username: getsLogin.value ? username.value : undefined,
    }
    const amended = await api.post('/accounts/{id}/details', { path, body, version })
    // New roles sign the colleague out, so they are sent only if they changed.
    if (same(values.value.grants, basis.base.value.grants)) return amended
    return api.post('/accounts/{id}/grants', { path, body: { grants: wanted }, key, version })
  })
  return getsLogin.value ? api.post('/accounts/{id}/password', { path }) : saved
}
const save = () => run(async () => {
  await proposing
  errors.value = missing()
  try {
    if (!Object.keys(errors.value).length) return emit('done', await send())
  } catch (e) {
    errors.value = fieldErrors(e)
    if (!['name', 'phone', 'grants', 'username'].some((field) => errors.value[field])) throw e
  }
  document.getElementById(`colleague-${Object.keys(errors.value)[0].replace('grants', 'role-0')}`)?.focus()
})
useSubmitKey(save)
</script>

<template>
  <ModalDialog :title="account ? t('colleague.change', { name: account.name }) : t('colleague.add')" @close="emit('close')">
    <form id="colleague" class="pile" novalidate @submit.prevent="save">
      <div class="pair">
        <div class="field">
          <label for="colleague-name">{{ t('sign.name') }}</label>
          <input id="colleague-name" v-model="name" maxlength="40" autocomplete="off" required :aria-invalid="!!errors.name">
        </div>
        <div class="field">
          <label for="colleague-phone">{{ t('admin.phone') }}</label>
          <input id="colleague-phone" v-model="phone" type="tel" maxlength="20" autocomplete="off" :aria-invalid="!!errors.phone">
        </div>
      </div>
      <p v-if="errors.name || errors.phone" class="error" role="alert">{{ errors.name || errors.phone }}</p>
      <p v-if="own" class="soft small">{{ t('colleague.ownRoles') }}</p>
      <template v-else>
        <div v-for="(g, i) in grants" :key="i" class="pair">
          <div class="field">
            <label :for="`colleague-role-${i}`">{{ t('admin.role') }}</label>
            <ChoiceSelect :id="`colleague-role-${i}`" v-model="g.role" :choices="roles" counts />
          </div>
          <div class="field">
            <label :for="`colleague-unit-${i}`">{{ t('colleague.unit') }}</label>
            <ChoiceSelect
              :id="`colleague-unit-${i}`" :model-value="unitOf(g)" :choices="reference.orgChoices()" counts
              @update:model-value="g.organisation = $event as string | undefined"
            />
          </div>
          <p v-if="grants.length > 1">
            <button type="button" class="btn small" @click="grants.splice(i, 1)">{{ t('colleague.removeRole') }}</button>
          </p>
        </div>
        <p v-if="errors.grants" class="error" role="alert">{{ errors.grants }}</p>
      </template>
      <div class="field">
        <label for="colleague-post">{{ t('colleague.post') }}</label>
        <input id="colleague-post" v-model="post" maxlength="40" autocomplete="off">
      </div>
      <label v-if="lacksLogin">
        <input type="checkbox" :checked="getsLogin" :disabled="administers" @change="asksLogin = !asksLogin">
        {{ t('colleague.giveLogin') }} <span class="soft small">{{ t('colleague.loginHint') }}</span>
      </label>
      <div v-if="getsLogin" class="field">
        <label for="colleague-username">{{ t('sign.user') }}</label>
        <input
          id="colleague-username" v-model="username" maxlength="32" autocomplete="off" required :placeholder="t('colleague.proposed')"
          :aria-invalid="!!errors.username" @input="typedUsername = username !== ''"
        >
        <p v-if="errors.username" class="error" role="alert">{{ errors.username }}</p>
      </div>
      <p v-if="!own"><button type="button" class="btn small" @click="grants.push({})">＋ {{ t('colleague.addRole') }}</button></p>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    </form>
    <template #footer>
      <button type="button" class="btn" @click="emit('close')">{{ t('common.cancel') }}</button>
      <button type="submit" form="colleague" class="btn main" :disabled="busy">{{ t('form.save') }} <kbd>Ctrl+Enter</kbd></button>
    </template>
  </ModalDialog>
</template>

<style scoped>
.pair { display: grid; grid-template-columns: repeat(auto-fit, minmax(200px, 1fr)); gap: 8px 12px; }
</style>
