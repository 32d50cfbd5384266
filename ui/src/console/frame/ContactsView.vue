<script setup lang="ts">
// The telephone directory: units, villages and colleagues, found while one types.
import { computed, onBeforeUnmount, ref } from 'vue'
import { useRouter } from 'vue-router'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import PrintButton from '../../kit/PrintButton.vue'
import WhatNext from '../../kit/WhatNext.vue'
import { findContacts, useContacts, type Contact } from '../../shared/contacts'
import { handedWords } from '../../shared/handed'
import { t } from './words'

const { lines, loaded, problem, load } = useContacts()
void load()
const typed = ref(handedWords())
// The search box may hand over other words while this page is open.
onBeforeUnmount(useRouter().afterEach(() => { typed.value = handedWords() }))

const groupOf = (line: Contact) => (!line.level ? 'people' : ['village', 'grid'].includes(line.level) ? 'villages' : 'units')
const found = computed(() => findContacts(lines.value, typed.value))
const groups = computed(() => (['units', 'villages', 'people'] as const)
  .map((id) => ({ id, title: t(`contacts.${id}`), lines: found.value.filter((line) => groupOf(line) === id) }))
  .filter((group) => group.lines.length))
</script>

<template>
  <PageHead>
    <template #beside>{{ loaded ? t('contacts.count', { n: found.length }) : '' }}</template>
    <span class="field noprint">
      <input v-model="typed" type="search" maxlength="100" :aria-label="t('contacts.hint')" :placeholder="t('contacts.hint')">
    </span>
    <PrintButton />
  </PageHead>
  <div v-if="!loaded" class="card"><LoadState :problem="problem" :rows="8" @retry="load" /></div>
  <div v-else class="pile">
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <EmptyState v-if="!found.length" class="card" :text="t(lines.length ? 'contacts.none' : 'contacts.empty')">
      <WhatNext />
    </EmptyState>
    <section v-for="group in groups" :key="group.id" class="card contacts">
      <h2>{{ group.title }} <span class="num soft small">{{ group.lines.length }}</span></h2>
      <ul>
        <li v-for="(line, i) in group.lines" :key="i">
          <span class="grow">{{ line.name }} <small v-if="line.office" class="soft">{{ line.office }} {{ line.post }}</small></span>
          <a class="num" :href="`tel:${line.phone}`" data-stop>{{ line.phone }}</a>
        </li>
      </ul>
    </section>
  </div>
</template>

<style scoped>
.field { width: 240px; }
.contacts { padding: 10px 16px 12px; }
ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 300px), 1fr)); gap: 0 32px; padding: 0; list-style: none; }
li { display: flex; gap: 12px; padding: 6px 0; border-bottom: 1px solid var(--line); font-size: 14px; break-inside: avoid; }
li .grow { overflow-wrap: anywhere; }
a { text-decoration: none; }
a:hover { text-decoration: underline; }
@media print {
  .contacts { padding: 0; border: 0; box-shadow: none; }
  li { padding: 3px 0; }
}
</style>
