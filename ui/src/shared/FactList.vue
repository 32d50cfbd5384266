<script setup lang="ts">
// Values with their names. A telephone number dials, a masked value can be asked for, and a click corrects a value.
import CorrectValue from './conversation/CorrectValue.vue'
import MatterLink from './conversation/MatterLink.vue'
import { t } from '../shared/conversation/words'
import type { Fact } from './facts'

const props = defineProps<{ facts: Fact[]; revealed: Record<string, string> }>()
const emit = defineEmits<{ reveal: [path: string] }>()
const text = (f: Fact) => props.revealed[f.path] ?? f.text
const isPhone = (f: Fact) => f.mask === 'phone' || f.mask === 'landline'
const dials = (f: Fact) => isPhone(f) && /^[\d+ -]+$/.test(text(f))
const link = (f: Fact) => `tel:${text(f).replace(/ /g, '')}`
const asks = (f: Fact) => f.revealable && !props.revealed[f.path]
const ask = (f: Fact) => t(f.mask === 'name' ? 'talk.showName' : f.mask === 'address' ? 'talk.showAddress' : 'talk.showPhone')
</script>

<template>
  <dl class="facts">
    <div v-for="f in facts" :key="f.path" :class="{ long: f.text.length > 36 }">
      <dt>{{ f.title }}</dt>
      <dd class="wrap">
        <MatterLink v-if="f.entry" :id="f.entry">{{ f.text }}</MatterLink>
        <a v-else-if="dials(f)" class="num" :class="{ shown: revealed[f.path] }" :href="link(f)">{{ text(f) }}</a>
        <CorrectValue v-else :path="f.path"><span :class="{ soft: f.hidden, shown: revealed[f.path] }">{{ text(f) }}</span></CorrectValue>
        <CorrectValue v-if="f.entry || dials(f)" :path="f.path" />
        <button v-if="asks(f)" type="button" class="btn link" @click="emit('reveal', f.path)">{{ ask(f) }}</button>
      </dd>
    </div>
  </dl>
</template>

<style scoped>
.facts { display: grid; gap: 4px; }
.facts > div { display: grid; grid-template-columns: 7em minmax(0, 1fr); gap: 0 8px; align-items: baseline; }
.facts > .long { grid-template-columns: minmax(0, 1fr); }
dt { color: var(--soft); }
.shown { background: var(--hit); }
.btn.link { padding: 1px 8px; }
</style>
