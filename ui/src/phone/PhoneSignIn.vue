<script setup lang="ts">
import { t } from '../shared/offline/words'
import { lang, otherLang } from '../shared/i18n'
import { lazy } from '../shared/pending'
import { signOut } from '../shared/person'
import { useSignIn } from '../shared/signin'

defineProps<{ over?: boolean }>()
const {
  organisation, provider, username, password, fresh, again, code, pin, mode, locked, notice, busy, problem, submit, verb, due, restart,
} = useSignIn()
const FactorSetup = lazy(() => import('../shared/factor/FactorSetup.vue'))
</script>

<template>
  <component :is="over ? 'div' : 'main'" class="sign" :class="{ over }" :role="over ? 'dialog' : undefined" :aria-label="t('sign.in')">
    <div v-if="mode === 'factor'" class="card stack">
      <h1>{{ t('sign.factor') }}</h1>
      <p class="note">{{ t(due === 'codes' ? 'sign.codesDue' : 'sign.factorDue') }}</p>
      <FactorSetup :task="due" @done="submit" @stale="restart" />
      <button type="button" class="btn link" @click="signOut">{{ t('sign.other') }}</button>
    </div>
    <form v-else class="card stack" @submit.prevent="submit">
      <h1>{{ organisation }} {{ t('app.name') }}</h1>
      <p v-if="over || locked" class="note">{{ notice }}</p>
      <template v-if="mode === 'change'">
        <p class="note">{{ t('sign.mustChange') }}</p>
        <div class="field">
          <label for="s-new">{{ t('sign.new') }}</label>
          <input id="s-new" v-model="fresh" type="password" autocomplete="new-password" required minlength="8">
        </div>
        <div class="field">
          <label for="s-again">{{ t('sign.again') }}</label>
          <input id="s-again" v-model="again" type="password" autocomplete="new-password" required>
        </div>
      </template>
      <div v-else-if="mode === 'code'" class="field">
        <label for="s-code">{{ t('sign.second') }}</label>
        <input id="s-code" v-model="code" autocomplete="one-time-code" autocapitalize="off" required maxlength="32">
        <span class="soft">{{ t('sign.secondHint') }}</span>
      </div>
      <div v-else-if="mode === 'pin'" class="field">
        <label for="s-pin">{{ t('sign.pin') }}</label>
        <input id="s-pin" v-model="pin" type="password" inputmode="numeric" autocomplete="off" required>
      </div>
      <template v-else>
        <div v-if="mode === 'password'" class="field">
          <label for="s-user">{{ t('sign.user') }}</label>
          <input id="s-user" v-model="username" autocomplete="username" autocapitalize="off" required>
        </div>
        <div class="field">
          <label for="s-password">{{ t('sign.password') }}</label>
          <input id="s-password" v-model="password" type="password" autocomplete="current-password" required>
        </div>
      </template>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <button type="submit" class="btn main" :disabled="busy">{{ verb }}</button>
      <button v-if="mode === 'code'" type="button" class="btn" @click="restart()">{{ t('common.back') }}</button>
      <a v-else-if="provider" class="btn" href="/api/v1/session/provider?page=m">{{ t('sign.provider', { name: provider }) }}</a>
      <slot />
      <a v-if="!over" class="btn link" href="#check">{{ t('check') }}</a>
      <button type="button" class="btn link" @click="otherLang">{{ lang === 'en' ? '中文' : 'English' }}</button>
    </form>
  </component>
</template>

<style scoped>
.sign:not(.over) {
  min-height: 100vh; display: grid; place-items: center; padding: 16px;
  background: linear-gradient(170deg, var(--brand-deep), var(--brand));
}
.card { width: min(380px, 92vw); }
.over .card { max-height: 96vh; overflow-y: auto; }
</style>
