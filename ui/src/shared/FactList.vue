<script setup lang="ts">
// Values with their names. A telephone number dials, a masked value can be asked for, and a click corrects a value.
// What this person cannot read at all takes one line.
import { computed } from 'vue'
import CorrectValue from './conversation/CorrectValue.vue'
import MatterLink from './conversation/MatterLink.vue'
import { t } from '../shared/conversation/words'
import { isCaller, isClosed, type Fact } from './facts'

const props = defineProps<{ facts: Fact[]; revealed: Record<string, string> }>()
const emit = defineEmits<{ reveal: [path: string] }>()
const open = computed(() => props.facts.filter((f) => !isClosed(f)))
const closed = computed(() => {
  const all = props.facts.filter(isClosed)
  if (!all.length) return ''
  return all.every(isCaller) ? t('talk.callerKept') : t('talk.closed', { names: all.map((f) => f.title).join(t('mark.and')) })
})
const text = (f: Fact) => props.revealed[f.path] ?? f.text
const isPhone = (f: Fact) => f.mask === 'phone' || f.mask === 'landline'
const dials = (f: Fact) => isPhone(f) && /^[\d+ -]+$/.test(text(f))
const link = (f: Fact) => `tel:${text(f).replace(/ /g, '')}`
const asks = (f: Fact) => f.revealable && !props.revealed[f.path]
function ask(f: Fact) {
  if (f.mask === 'name' || f.mask === 'address') return t(f.mask === 'name' ? 'talk.showName' : 'talk.showAddress')
  return t(f.hidden ? 'talk.ringBack' : 'talk.showPhone')
}
</script>

<template>
  <dl v-if="open.length" class="facts">
    <div v-for="f in open" :key="f.path" :class="{ long: f.text.length > 36 }">
      <dt>{{ f.title }}</dt>
      <dd class="wrap">
        <MatterLink v-if="f.entry" :id="f.entry">{{ f.text }}</MatterLink>
        <a v-else-if="dials(f)" class="num" :class="{ shown: revealed[f.path] }" :href="link(f)">{{ text(f) }}</a>
        <CorrectValue v-else-if="!f.hidden || revealed[f.path]" :path="f.path">
          <span :class="{ shown: revealed[f.path] }">{{ text(f) }}</span>
        </CorrectValue>
        <CorrectValue v-if="f.entry || dials(f)" :path="f.path" />
        <button v-if="asks(f)" type="button" class="btn link" @click="emit('reveal', f.path)">{{ ask(f) }}</button>
      </dd>
    </div>
  </dl>
  <p v-if="closed" class="soft small">{{ closed }}</p>
</template>

<style scoped>
.facts { display: grid; gap: 4px; }
.facts > div { display: grid; grid-template-columns: 7em minmax(0, 1fr); gap: 0 8px; align-items: baseline; }
.facts > .long { grid-template-columns: minmax(0, 1fr); }
dt { color: var(--soft); }
.shown { background: var(--hit); }
.btn.link { padding: 1px 8px; }
</style>
