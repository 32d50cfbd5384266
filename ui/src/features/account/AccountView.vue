<script setup lang="ts">
// One's own password and second factor, and the browsers in which one is signed in.
import { computed, ref } from 'vue'
import { api } from '../../shared/api'
import { dateTime } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import HandOverButton from '../../shared/succession/HandOverButton.vue'
import FactorCard from './FactorCard.vue'
import { t } from './words'

const { data, problem, load } = useResource(() => api.get('/account'))
const doesCasework = !useSession().onlyAdmin
const old = ref('')
const fresh = ref('')
const again = ref('')
const done = ref('')
const change = useTask()
const end = useTask()
const others = computed(() => data.value?.devices.filter((d) => d.signed_in && !d.here) ?? [])

const submit = () => change.run(async () => {
  done.value = ''
  if (fresh.value !== again.value) throw new Error(t('differ'))
  await api.post('/session/password', { body: { old: old.value, new: fresh.value } })
  old.value = fresh.value = again.value = ''
  done.value = t('changed')
  await load()
})
/** signOut ends what is open on one device, or on all but this one. */
const signOut = (device?: string) => end.run(async () => {
  done.value = ''
  data.value = await api.post('/account/sign-out', { body: { device } })
  if (!device) done.value = t('ended')
})
const verb = (signedIn: boolean) => t(signedIn ? 'end' : 'forget')
</script>

<template>
  <p v-if="!data" class="card soft" :aria-busy="!problem">
    {{ problem || t('common.loading') }}
    <button v-if="problem" type="button" class="btn" @click="load">{{ t('common.retry') }}</button>
  </p>
  <div v-else class="account">
    <p v-if="done" class="card green" role="status">✓ {{ done }}</p>
    <section class="card">
      <h2>{{ t('devices') }}</h2>
      <p class="soft">{{ t('unknown') }}</p>
      <ul>
        <li v-for="d in data.devices" :key="d.id" class="row">
          <div class="grow">
            <b>{{ d.browser || t('browser') }}</b>
            <span v-if="d.here" class="tag blue">{{ t('here') }}</span>
            <span v-else class="tag" :class="d.signed_in ? 'green' : 'soft'">{{ t(d.signed_in ? 'open' : 'closed') }}</span>
            <br><span class="soft small num">{{ t('used', { time: dateTime(d.last), address: d.address }) }}</span>
          </div>
          <button
            v-if="!d.here"
            type="button"
            class="btn"
            :disabled="end.busy.value"
            :aria-label="t('endOf', { verb: verb(d.signed_in), name: d.browser || t('browser') })"
            @click="signOut(d.id)"
          >
            {{ verb(d.signed_in) }}
          </button>
        </li>
      </ul>
      <p v-if="end.problem.value" class="error" role="alert">{{ end.problem.value }}</p>
      <p v-if="others.length > 1">
        <button type="button" class="btn danger" :disabled="end.busy.value" @click="signOut()">{{ t('endAll') }}</button>
      </p>
    </section>
    <form class="card" @submit.prevent="submit">
      <h2>{{ t('password') }}</h2>
      <p class="soft">{{ t('since', { time: dateTime(data.password_since) }) }}</p>
      <div class="field">
        <label for="old">{{ t('old') }}</label>
        <input id="old" v-model="old" type="password" autocomplete="current-password" required maxlength="128">
      </div>
      <div class="field">
        <label for="fresh">{{ t('fresh') }}</label>
        <input
          id="fresh"
          v-model="fresh"
          type="password"
          autocomplete="new-password"
          required
          minlength="8"
          maxlength="128"
          aria-describedby="rule"
        >
        <span id="rule" class="soft small">{{ t('rule') }}</span>
      </div>
      <div class="field">
        <label for="again">{{ t('again') }}</label>
        <input id="again" v-model="again" type="password" autocomplete="new-password" required maxlength="128">
      </div>
      <p v-if="change.problem.value" class="error" role="alert">{{ change.problem.value }}</p>
      <p><button type="submit" class="btn main" :disabled="change.busy.value">{{ t('change') }}</button></p>
    </form>
    <FactorCard @changed="load" />
    <section v-if="doesCasework" class="card">
      <h2>{{ t('leaving') }}</h2>
      <p class="soft">{{ t('leavingHint') }}</p>
      <p><HandOverButton away /></p>
    </section>
  </div>
</template>

<style scoped>
.account {
  display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 380px), 1fr)); gap: var(--gap);
  align-items: start; max-width: 1000px;
}
.account > [role=status] { grid-column: 1 / -1; }
section, form { display: grid; gap: 12px; }
ul { padding: 0; list-style: none; }
li { padding: 10px 0; border-top: 1px solid var(--line); }
.tag { margin-left: 8px; }
</style>
