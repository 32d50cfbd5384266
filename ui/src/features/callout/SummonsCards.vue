<script setup lang="ts">
// Somebody is called: the page rings until they answer, with one press. From then on a line has their state, as the desk sees it.
import { computed, onBeforeUnmount, reactive, watch, watchEffect } from 'vue'
import { api } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import type { Deliver } from '../../shared/deliver'
import { hourMinute } from '../../shared/i18n'
import { href } from '../../shared/place'
import { useTask } from '../../shared/resource'
import { useBell } from '../../shared/stores/bell'
import { summons } from './own'
import { t } from './words'

const props = defineProps<{ deliver?: Deliver }>()
const replies = ['coming', 'there', 'cannot'] as const
type Reply = (typeof replies)[number]
type Card = Schemas['OwnCallout']
const changes = { coming: ['there', 'cannot'], cannot: ['coming'], there: [] } as const
/** said here counts at once, also while it waits for a signal, until the box has another answer than the one that it replaces. */
const said = reactive(new Map<string, { reply: Reply; replaces?: Reply }>())
const fromBox = (id: string) => [...summons.value?.items ?? [], ...summons.value?.states ?? []].find((c) => c.id === id)
watch(summons, () => said.forEach((s, id) => (!fromBox(id) || fromBox(id)!.answer !== s.replaces) && said.delete(id)))
const withSaid = (cards: Card[] = []) => cards.map((c) => ({ ...c, answer: said.get(c.id)?.reply ?? c.answer }))
const open = computed(() => withSaid(summons.value?.items).filter((c) => !c.answer))
/** A computer's pages have the line only for somebody who has yet to arrive. */
const states = computed(() => withSaid(summons.value?.states).filter((c) => (props.deliver ? c.answer : c.answer === 'coming')))
const bell = useBell()
watchEffect(() => { bell.summoned = open.value.map((c) => c.id) })

onBeforeUnmount(() => { bell.summoned = [] })

const { busy, problem, run } = useTask()
const answer = (id: string, title: string, reply: Reply) => run(async () => {
  const [body, replaces] = [{ answer: reply }, fromBox(id)?.answer]
  if (props.deliver) await props.deliver({ path: `/callouts/${id}/answer`, body, title: `${t(`answer.${reply}`)} · ${title}`, when: 'at' })
  else await api.post('/callouts/{id}/answer', { path: { id }, body })
  if (fromBox(id)?.answer === replaces) said.set(id, { reply, replaces })
})
</script>

<template>
  <section v-for="c in open" :key="c.id" class="card pile summons noprint" role="alert">
    <p class="row">
      <b class="grow red">● {{ c.drill ? t('drill') : '' }} {{ t('called') }} · {{ c.village }} {{ c.reason }}</b>
      <time class="soft">{{ hourMinute(c.at) }}</time>
    </p>
    <h2 class="wrap">{{ c.title }}</h2>
    <p v-for="title in c.earlier" :key="title" class="wrap">{{ title }}</p>
    <p v-for="(task, i) in c.tasks" :key="i" class="wrap"><b>{{ t('row.task', { task }) }}</b></p>
    <p class="row">
      <button
        v-for="r in replies" :key="r" type="button" class="btn grow"
        :class="{ main: r === 'coming' }" :disabled="busy" @click="answer(c.id, c.title, r)"
      >
        {{ t(`answer.${r}`) }}
      </button>
    </p>
    <p v-if="c.record || c.phone" class="row">
      <a v-if="c.record" class="grow" :href="href(`r/${c.record}`)">{{ t('alarm.open') }} ›</a>
      <a v-if="c.phone" class="num" :href="`tel:${c.phone}`">☎ {{ c.phone }}</a>
    </p>
    <p v-if="problem" class="error">{{ problem }}</p>
  </section>
  <section v-for="c in states" :key="c.id" class="card pile own noprint" role="status">
    <p class="wrap">
      <b>{{ t('yourState', { state: t(`answer.${c.answer!}`) }) }}</b>
      <span class="soft"> · {{ c.drill ? t('drill') : '' }} {{ c.title }}</span>
    </p>
    <template v-if="c.answer === 'coming' || (c.answer === 'cannot' && !c.ended)">
      <p v-for="(task, i) in c.tasks" :key="i" class="wrap">{{ t('row.task', { task }) }}</p>
      <p class="row">
        <button
          v-for="r in changes[c.answer!]" :key="r" type="button" class="btn grow" :class="{ main: r === 'there' }"
          :disabled="busy" @click="answer(c.id, c.title, r)"
        >
          {{ t(`answer.${r}`) }}
        </button>
        <a v-if="c.phone" class="num" :href="`tel:${c.phone}`">☎ {{ c.phone }}</a>
      </p>
      <p v-if="problem && !open.length" class="error">{{ problem }}</p>
    </template>
  </section>
</template>

<style scoped>
.summons { margin-bottom: 12px; border: 3px solid var(--red); }
.own { margin-bottom: 12px; }
h2 { font-size: 1.25rem; }
.btn { flex-basis: auto; }
a { padding: 8px 0; }
</style>
