<script setup lang="ts">
import { nextTick, onMounted, ref, watch } from 'vue'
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
      <p><el-button link @click="signOut">{{ t('sign.other') }}</el-button></p>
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
        <label v-if="mode === 'open'">
          {{ t('sign.password') }}
          <el-input
            v-model="password" size="large" type="password" show-password
            autocomplete="current-password" required maxlength="128"
          />
        </label>
        <label>
          {{ t(mode === 'pin' ? 'sign.pin' : 'sign.newPIN') }}
          <el-input
            v-model="pin" size="large" type="password" inputmode="numeric"
            autocomplete="off" :required="mode === 'pin'" minlength="4" maxlength="6"
          />
        </label>
      </template>
      <template v-else-if="mode === 'password'">
        <label>{{ t('sign.user') }}<el-input v-model="username" size="large" autocomplete="username" required maxlength="32" /></label>
        <label>
          {{ t('sign.password') }}
          <el-input
            v-model="password" size="large" type="password" show-password
            autocomplete="current-password" required maxlength="128"
          />
        </label>
      </template>
      <template v-else-if="mode === 'code'">
        <label>{{ t('sign.second') }}<el-input v-model="code" size="large" required autocomplete="one-time-code" maxlength="32" /></label>
        <p class="soft">{{ t('sign.secondHint') }}</p>
      </template>
      <template v-else-if="mode === 'glass'">
        <p class="note">{{ t('sign.glassHint') }}</p>
        <label>{{ t('sign.code') }}<el-input v-model="code" size="large" required autocomplete="off" maxlength="32" /></label>
        <label>{{ t('sign.name') }}<el-input v-model="name" size="large" required maxlength="60" /></label>
      </template>
      <template v-else-if="mode === 'change'">
        <p class="note">{{ t('sign.mustChange') }}</p>
        <label>
          {{ t('sign.new') }}
          <el-input
            v-model="fresh" size="large" type="password" show-password
            autocomplete="new-password" required minlength="8"
          />
        </label>
        <label>
          {{ t('sign.again') }}<el-input v-model="again" size="large" type="password" show-password autocomplete="new-password" required />
        </label>
      </template>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <el-button type="primary" size="large" native-type="submit" :loading="busy">{{ verb }}</el-button>
      <el-button
        v-if="provider && (mode === 'password' || mode === 'open')" tag="a" size="large" class="by" href="/api/v1/session/provider"
      >
        {{ t('sign.provider', { name: provider }) }}
      </el-button>
      <p class="row">
        <el-button v-if="mode === 'password'" link @click="mode = 'glass'">{{ t('sign.glass') }}</el-button>
        <el-button v-if="mode === 'glass' || mode === 'code'" link @click="restart()">{{ t('common.back') }}</el-button>
        <el-button v-if="mode === 'pin'" link @click="mode = 'open'">{{ t('sign.byPassword') }}</el-button>
        <el-button v-if="locked" link @click="signOut">{{ t('sign.other') }}</el-button>
        <span class="grow" />
        <a v-if="mode === 'password'" :href="manual()" target="_blank" rel="noopener">{{ t('help.manual') }}</a>
        <el-button link @click="otherLang">{{ lang === 'en' ? '中文' : 'English' }}</el-button>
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
label { display: grid; gap: 4px; font-weight: 600; }
label > * { font-weight: 400; }
.by { margin: 0; text-decoration: none; }
</style>
