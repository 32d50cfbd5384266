<script setup lang="ts">
import { t } from '../../shared/i18n'
import type { Facts } from '../../shared/facts'
import FactList from '../../shared/FactList.vue'

defineProps<{ facts: Facts; revealed: Record<string, string> }>()
const emit = defineEmits<{ reveal: [path: string] }>()
</script>

<template>
  <section class="card">
    <h2>{{ t('record.facts') }}</h2>
    <FactList :facts="facts.single" :revealed="revealed" @reveal="(p) => emit('reveal', p)" />
    <template v-for="g in facts.groups" :key="g.key">
      <div v-for="item in g.items" :key="item.n" class="item">
        <h3>{{ g.title }} {{ item.n + 1 }}</h3>
        <FactList :facts="item.facts" :revealed="revealed" @reveal="(p) => emit('reveal', p)" />
      </div>
    </template>
  </section>
</template>

<style scoped>
h2 { margin-bottom: 8px; }
.item { margin-top: 12px; padding: 10px 12px; border-radius: 6px; background: var(--inset); }
.item h3 { margin-bottom: 4px; color: var(--brand); }
</style>
