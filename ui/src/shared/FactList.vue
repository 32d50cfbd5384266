<script setup lang="ts">
import { t } from './i18n'
import type { Fact } from './facts'

defineProps<{ facts: Fact[]; revealed: Record<string, string> }>()
const emit = defineEmits<{ reveal: [path: string] }>()
const long = (f: Fact) => f.text.length > 36
</script>

<template>
  <dl class="facts">
    <div v-for="f in facts" :key="f.path" :class="{ long: long(f) }">
      <dt>{{ f.title }}</dt>
      <dd class="wrap">
        <RouterLink v-if="f.entry" :to="`/r/${f.entry}`">{{ f.text }}</RouterLink>
        <span v-else :class="{ soft: f.hidden, shown: revealed[f.path] }">{{ revealed[f.path] ?? f.text }}</span>
        <el-button v-if="f.revealable && !revealed[f.path]" link type="primary" @click="emit('reveal', f.path)">
          {{ t('record.reveal') }}
        </el-button>
      </dd>
    </div>
  </dl>
</template>

<style scoped>
.facts { display: grid; grid-template-columns: repeat(auto-fill, minmax(230px, 1fr)); gap: 10px 18px; }
.long { grid-column: 1 / -1; }
dt { font-size: 13px; color: var(--soft); }
.shown { background: var(--hit); }
.el-button { margin-left: 8px; vertical-align: baseline; }
</style>
