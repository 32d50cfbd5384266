<script setup lang="ts">
import { nextTick, onMounted, ref, watch } from 'vue'
import FormField from '../../kit/FormField.vue'
import PasswordInput from '../../kit/PasswordInput.vue'
import FactorSetup from '../../shared/factor/FactorSetup.vue'
import { lang, otherLang, t } from '../../shared/i18n'
import { manual } from '../../shared/manual'
import { signOut } from '../../shared/person'
import { useSignIn } from '../../shared/signin'
import { useBell } from '../../shared/stores/bell'

defineProps<{ over?: boolean }>()
const {
  organisation, provider, username, password, fresh, again, code, name, pin, mode, locked, notice, busy, problem, submit, verb,
  due, restart,
} = useSignIn()
const bell = useBell()
const form = ref<HTMLFormElement>()
const focusFirst = () => nextTick(() => form.value?.querySelector<HTMLInputElement>('input')?.focus())
onMounted(focusFirst)
watch(mode, focusFirst)
</script>

<template>
  <component
    :is="over ? 'div' : 'main'"
    class="sign"
    :class="{ over }"
    :role="over ? 'dialog' : undefined"
    :aria-modal="over || undefined"
    :aria-label="t('sign.in')"
  >
    <div v-if="mode === 'factor'" class="panel">
      <h1>{{ t('sign.factor') }}</h1>
      <p class="note">{{ t(due === 'codes' ? 'sign.codesDue' : 'sign.factorDue') }}</p>
      <FactorSetup :task="due" @done="submit" @stale="restart" />
      <p><button type="button" class="btn link" @click="signOut">{{ t('sign.other') }}</button></p>
    </div>
    <form v-else ref="form" class="panel" @submit.prevent="submit">
      <header>
        <img src="/assets/icon.svg" alt="" width="40" height="40">
        <h1><small v-if="organisation">{{ organisation }}</small>{{ t('app.name') }}</h1>
      </header>
      <p v-if="over || locked" class="note">{{ notice }}</p>
      <template v-if="locked">
        <p v-if="bell.loud.length" class="error" role="alert">● {{ t('sign.rings', { n: bell.loud.length }) }}</p>
        <p v-if="bell.waiting.length" class="note" role="status">■ {{ t('sign.waits', { n: bell.waiting.length }) }}</p>
        <FormField v-if="mode === 'open'" :label="t('sign.password')" control="sign-password">
          <PasswordInput id="sign-password" v-model="password" autocomplete="current-password" required maxlength="128" />
        </FormField>
        <FormField :label="t(mode === 'pin' ? 'sign.pin' : 'sign.newPIN')" control="sign-pin">
          <input
            id="sign-pin" v-model="pin" type="password" class="input" inputmode="numeric" autocomplete="off" :required="mode === 'pin'"
            minlength="4" maxlength="6"
          >
        </FormField>
      </template>
      <template v-else-if="mode === 'password'">
        <FormField :label="t('sign.user')" control="sign-username">
          <input id="sign-username" v-model="username" class="input" autocomplete="username" required maxlength="32">
        </FormField>
        <FormField :label="t('sign.password')" control="sign-password">
          <PasswordInput id="sign-password" v-model="password" autocomplete="current-password" required maxlength="128" />
        </FormField>
      </template>
      <template v-else-if="mode === 'code'">
        <FormField :label="t('sign.second')" control="sign-code">
          <input id="sign-code" v-model="code" class="input" required autocomplete="one-time-code" maxlength="32">
        </FormField>
        <p class="soft">{{ t('sign.secondHint') }}</p>
      </template>
      <template v-else-if="mode === 'glass'">
        <p class="note">{{ t('sign.glassHint') }}</p>
        <FormField :label="t('sign.code')" control="sign-code">
          <input id="sign-code" v-model="code" class="input" required autocomplete="off" maxlength="32">
        </FormField>
        <FormField :label="t('sign.name')" control="sign-name">
          <input id="sign-name" v-model="name" class="input" required maxlength="60" autocomplete="off">
        </FormField>
      </template>
      <template v-else-if="mode === 'change'">
        <p class="note">{{ t('sign.mustChange') }}</p>
        <FormField :label="t('sign.new')" control="sign-fresh">
          <PasswordInput id="sign-fresh" v-model="fresh" autocomplete="new-password" required minlength="8" />
        </FormField>
        <FormField :label="t('sign.again')" control="sign-again">
          <PasswordInput id="sign-again" v-model="again" autocomplete="new-password" required />
        </FormField>
      </template>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <button type="submit" class="btn main large" :disabled="busy" :aria-busy="busy">{{ verb }}</button>
      <a v-if="provider && (mode === 'password' || mode === 'open')" class="btn large" href="/api/v1/session/provider">
        {{ t('sign.provider', { name: provider }) }}
      </a>
      <p class="row">
        <button v-if="mode === 'password'" type="button" class="btn link" @click="mode = 'glass'">{{ t('sign.glass') }}</button>
        <button v-if="mode === 'glass' || mode === 'code'" type="button" class="btn link" @click="restart()">{{ t('common.back') }}</button>
        <button v-if="mode === 'pin'" type="button" class="btn link" @click="mode = 'open'">{{ t('sign.byPassword') }}</button>
        <button v-if="locked" type="button" class="btn link" @click="signOut">{{ t('sign.other') }}</button>
        <span class="grow" />
        <a v-if="mode === 'password'" :href="manual()" target="_blank" rel="noopener">{{ t('help.manual') }}</a>
        <button type="button" class="btn link" @click="otherLang">{{ lang === 'en' ? '中文' : 'English' }}</button>
      </p>
    </form>
  </component>
</template>

<style scoped>
.sign:not(.over) {
  min-height: 100vh; display: grid; place-items: center;
  background: linear-gradient(160deg, var(--brand-deep), var(--brand) 60%, #2c6db3);
}
.panel {
  display: grid; gap: 14px; width: min(380px, 92vw); padding: 28px; background: var(--card);
  max-height: 96vh; overflow-y: auto; border-radius: 10px; box-shadow: 0 12px 40px rgba(0, 0, 0, .25);
}
header { display: flex; gap: 12px; align-items: center; }
h1 small { display: block; color: var(--soft); font-size: 15px; font-weight: 500; }
.panel :deep(.input), .large { min-height: 40px; }
a.large { display: grid; place-items: center; }
.btn.link { padding: 2px; }
</style>
