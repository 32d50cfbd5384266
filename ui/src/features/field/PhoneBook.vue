<script setup lang="ts">
// Whom to call. A voice gets through where data does not.
import { computed, onMounted, ref } from 'vue'
import { findContacts, type Contact } from '../../shared/contacts'
import { takeRest } from '../../shared/offline/along'
import { recall } from '../../shared/offline/kept'
import { t } from '../../shared/offline/words'

const typed = ref('')
const lines = computed(() => findContacts(recall<{ items: Contact[] }>('phonebook')?.items ?? [], typed.value))
onMounted(takeRest)
</script>

<template>
  <div class="stack">
    <h1>{{ t('book') }}</h1>
    <p class="row"><a v-for="n in ['110', '119', '120']" :key="n" class="btn danger grow num" :href="`tel:${n}`">☎ {{ n }}</a></p>
    <div class="field"><input v-model="typed" type="search" :aria-label="t('findName')" :placeholder="t('findName')"></div>
    <p v-if="!lines.length" class="card soft">{{ t('nobody') }}</p>
    <a v-for="l in lines" :key="l.name + l.phone" class="card row line" :href="`tel:${l.phone}`">
      <span class="grow wrap"><b>{{ l.name }}</b> <span class="soft small">{{ l.office }} {{ l.post }}</span></span>
      <span class="num blue">☎ {{ l.phone }}</span>
    </a>
  </div>
</template>

<style scoped>
.line { color: inherit; text-decoration: none; }
</style>
