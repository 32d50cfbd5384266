<script setup lang="ts">
// Separates a sole administrator's duties. Nobody changes their own rights, so the new security administrator takes the last step.
import { computed, reactive } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api, newKey } from '../../shared/api'
import type { Key } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import type { Account } from '../../shared/types'
import { t } from './words'

const posts = ['system_admin', 'security_admin', 'audit_admin']
const session = useSession()
const { data, problem, trace, load } = useResource(() => api.get('/accounts'))
const { busy, problem: refused, run } = useTask()
const names = reactive<Record<string, string>>({})
const made = reactive<Record<string, Account>>({})

const postsOf = (a: Account) => a.grants.filter((g) => posts.includes(g.role))
const active = computed(() => data.value?.items.filter((a) => a.status === 'active') ?? [])
const soles = computed(() => active.value.filter((a) => postsOf(a).length > 1))
const holderOf = (post: string) => active.value.find((a) => !soles.value.includes(a) && a.grants.some((g) => g.role === post))
const deskOf = (a: Account) => a.grants.filter((g) => !posts.includes(g.role)).map(({ role, organisation }) => ({ role, organisation }))

const make = (role: string) => run(async () => {
  const name = names[role].trim()
  const { username } = await api.post('/accounts/username', { body: { name } })
  const grants = [{ role, organisation: session.session!.grants[0].organisation }]
  made[role] = await api.post('/accounts', { body: { name, username, grants }, key: newKey() })
  await load()
})
const finish = (a: Account) => run(async () => {
  const path = { id: a.id }
  if (deskOf(a).length) await api.post('/accounts/{id}/grants', { path, body: { grants: deskOf(a) } })
  else await api.post('/accounts/{id}/disable', { path, body: { cause: false } })
  await load()
})
</script>

<template>
  <PageHead :hint="soles.length ? t('duties.hint') : ''" />
  <section class="card pile">
    <LoadState v-if="!data" :problem="problem" :trace="trace" @retry="load" />
    <template v-else>
      <form v-for="post in posts" :key="post" class="row" @submit.prevent="make(post)">
        <label class="post" :for="holderOf(post) ? undefined : post">{{ t(`setup.${post}` as Key) }}</label>
        <b v-if="holderOf(post)">{{ holderOf(post)!.name }}</b>
        <template v-else>
          <span class="field"><input :id="post" v-model="names[post]" maxlength="40" :placeholder="t('sign.name')"></span>
          <button type="submit" class="btn" :disabled="busy || !names[post]?.trim()">{{ t('duties.make') }}</button>
        </template>
        <span v-if="made[post]" role="status">
          {{ t('duties.password', { user: made[post].username, password: made[post].initial_password ?? '' }) }}
        </span>
      </form>
      <p v-if="refused" class="error" role="alert">{{ refused }}</p>
      <p v-if="!soles.length" class="green">✓ {{ t('duties.separate') }}</p>
      <template v-else-if="posts.every(holderOf)">
        <p v-if="session.soleAdmin" class="note">{{ t('duties.waits') }}</p>
        <p v-for="a in session.soleAdmin ? [] : soles" :key="a.id">
          <button type="button" class="btn main" :disabled="busy" @click="finish(a)">
            {{ t(deskOf(a).length ? 'duties.keepDesk' : 'duties.disable', { name: a.name }) }}
          </button>
        </p>
      </template>
    </template>
  </section>
</template>

<style scoped>
.post { width: 24em; max-width: 100%; }
</style>
