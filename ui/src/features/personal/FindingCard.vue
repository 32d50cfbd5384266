<script setup lang="ts">
// One record that has the person, with the leader's decision on it.
import { type Asked, type Decision, type Finding, mayGrant } from './decision'
import { t } from './words'

const props = defineProps<{ asked: Asked; finding: Finding; words: string[] }>()
const choice = defineModel<Decision['choice']>('choice', { required: true })
const reason = defineModel<string>('reason', { required: true })
const struck = defineModel<number[]>('struck', { required: true })
const restored = defineModel<number[]>('restored', { required: true })
const labels = { see: ['give', 'withhold'], correct: ['corrected', 'unchanged'], erase: ['remove', 'keep'] } as const
const shown = (p: Finding['passages'][number], n: number) =>
  props.words.reduce((rest, word) => rest.split(word).join('■■■'), (restored.value.includes(n) && p.certain) || p.text)
</script>

<template>
  <section class="finding pile">
    <h3 class="wrap">
      <a :href="`/app/r/${finding.record.id}`" target="_blank" rel="noopener">
        {{ finding.record.kind_title }} {{ finding.record.number }}
      </a>
      {{ finding.record.title }}
    </h3>
    <p class="row small">
      <span class="tag quiet">{{ finding.record.state_title }}</span>
      <span :class="finding.match === 'number' ? 'soft' : 'amber'">{{ t(finding.linked ? 'linked' : finding.match) }}</span>
      <b v-if="finding.record.restricted" class="amber">▲ {{ t('restricted') }}</b>
    </p>
    <div class="row choices" role="radiogroup" :aria-label="`${finding.record.kind_title} ${finding.record.number}`">
      <label>
        <input v-model="choice" type="radio" :name="finding.record.id" value="grant" :disabled="!mayGrant(asked, finding)">
        {{ t(labels[asked][0]) }}
      </label>
      <label><input v-model="choice" type="radio" :name="finding.record.id" value="keep"> {{ t(labels[asked][1]) }}</label>
      <label><input v-model="choice" type="radio" :name="finding.record.id" value="omit"> {{ t('omit') }}</label>
    </div>
    <p v-if="finding.kept" class="note">{{ finding.kept }}</p>
    <label v-else-if="choice === 'keep'" class="field">{{ t('reason') }}<input v-model="reason" maxlength="200" autocomplete="off"></label>
    <p v-if="finding.corrected">{{ t('changed', { fields: finding.corrected }) }}</p>
    <ul v-if="finding.passages.length && choice !== 'keep' && choice !== 'omit'" lang="zh-CN">
      <li v-for="(p, n) in finding.passages" :key="n">
        <span class="soft">{{ p.label }}</span>
        <span class="wrap text" :class="{ struck: struck.includes(n) }">{{ shown(p, n) }}</span>
        <label v-if="p.certain">
          <input v-model="restored" type="checkbox" :value="n" :aria-label="`${t('restore')} ${p.label}`"> {{ t('restore') }}
        </label>
        <label class="last">
          <input v-model="struck" type="checkbox" :value="n" :aria-label="`${t('strike')} ${p.label}`"> {{ t('strike') }}
        </label>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.finding { gap: 6px; padding-top: 12px; border-top: 1px solid var(--line); }
.choices { gap: 4px 20px; }
.choices label, li label { display: flex; gap: 6px; align-items: center; min-height: 28px; white-space: nowrap; }
ul { margin: 0; padding: 0 8px; border-radius: 4px; background: var(--inset); list-style: none; }
li { display: grid; grid-template-columns: min(13em, 25%) minmax(0, 1fr) auto auto; gap: 12px; align-items: center; }
.last { grid-column: 4; }
.text { white-space: pre-line; }
.struck { color: var(--soft); text-decoration: line-through; }
</style>
