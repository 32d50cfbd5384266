<script setup lang="ts">
// The matters that a brief names, each with its unit, its leader and how it stands.
import { useBehind, type Schemas } from '../../shared/behind'
import { href } from '../../shared/place'
import type { Decision } from './DecisionDialog.vue'
import { t } from './words'

type Matter = Schemas['BriefMatter']
defineProps<{ title: string; list: Schemas['BriefList']; state: string; empty?: string; decides?: boolean }>()
const emit = defineEmits<{ decide: [Decision] }>()
const open = useBehind()
const subject = (m: Matter) => m.title || [m.place, m.topic || m.type, m.number].filter(Boolean).join(' ')
const colours: Record<string, string> = { bad: 'red', good: 'green' }
</script>

<template>
  <section class="card pile" :aria-label="title">
    <div class="row">
      <h3>{{ title }}</h3>
      <button v-if="list.total && list.rows" type="button" class="btn link num" @click="open({ title, rows: list.rows })">
        {{ t('figure.rows', { n: list.total }) }}
      </button>
      <span v-if="list.items.length < list.total" class="soft small">{{ t('brief.named', { n: list.items.length }) }}</span>
      <span v-else-if="!list.total" class="soft">{{ empty }}</span>
      <span class="grow" />
      <slot />
    </div>
    <div v-if="list.items.length" class="table-scroll" tabindex="0" role="group" :aria-label="title">
      <table class="data">
        <thead>
          <tr>
            <th scope="col">{{ t('brief.matter') }}</th>
            <th scope="col" class="short">{{ t('brief.unit') }}</th>
            <th scope="col" class="short">{{ t('brief.leader') }}</th>
            <th scope="col" class="state" :colspan="decides ? 2 : 1">{{ state }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="m in list.items" :key="m.id">
            <th scope="row">
              <a :href="href(`r/${m.id}`)">{{ subject(m) }}</a>
              <p v-if="m.demand" class="soft">{{ m.demand }}</p>
            </th>
            <td>{{ m.unit }}</td>
            <td>{{ m.leader || '—' }}</td>
            <td>
              <span :class="colours[m.tone ?? '']">{{ m.state }}</span>
              <p v-if="m.answer" class="soft wrap">{{ m.answer }}</p>
            </td>
            <td v-if="decides" class="press">
              <button
                v-if="m.may_supervise" type="button" class="btn" :aria-label="`${t('figure.supervise')} ${subject(m)}`"
                @click="emit('decide', { matter: m.id, about: subject(m) })"
              >
                {{ t('figure.supervise') }}
              </button>
              <span v-else class="soft small">{{ t('brief.notYours') }}</span>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </section>
</template>

<style scoped>
table { width: 100%; min-width: 560px; }
tbody th { font-weight: 400; text-align: left; white-space: normal; overflow-wrap: anywhere; }
.short { width: 15%; }
.state { width: 24%; }
.press { width: 1%; text-align: right; white-space: nowrap; }
</style>
