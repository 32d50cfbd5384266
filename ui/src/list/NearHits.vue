<script setup lang="ts">
// The near misses below a short result. They are not counted, selected, printed or exported.
import type { Schemas } from '../shared/behind'
import { pieces } from './marks'
import TitleCell from './TitleCell.vue'
import { t } from './words'

defineProps<{ hits: Schemas['SearchHit'][] }>()
</script>

<template>
  <section class="near" :aria-label="t('near')">
    <p class="soft">{{ t('near') }}</p>
    <ul>
      <li v-for="{ row, snippets } in hits" :key="row.id">
        <TitleCell :row="row"><span class="soft small">{{ row.number || row.custodian_name }}</span></TitleCell>
        <p class="said small">
          <span v-for="(s, i) in snippets" :key="i" class="passage">
            <span class="soft">{{ s.field }}{{ t('mark.colon') }}</span>
            <component :is="p.hit ? 'mark' : 'span'" v-for="(p, j) in pieces(s)" :key="j">{{ p.text }}</component>
          </span>
        </p>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.near { padding: 16px 12px 0; }
ul { margin: 6px 0 0; padding: 0; list-style: none; }
li { padding: 6px 0; border-top: 1px solid var(--line); }
.said { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.passage { margin-right: 12px; }
</style>
