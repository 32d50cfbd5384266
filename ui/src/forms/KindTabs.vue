<script setup lang="ts">
// The kinds of a new matter: the everyday ones as tabs, and the others in a menu.
import { computed } from 'vue'
import MenuButton from '../kit/MenuButton.vue'
import TabBar from '../kit/TabBar.vue'
import { say } from '../shared/i18n'
import { everyday } from '../shared/intake/kinds'
import type { Kind } from '../shared/types'
import { t } from './words'

const props = defineProps<{ kinds: Kind[] }>()
const current = defineModel<string>({ required: true })
const short = (): Record<string, string> => ({ mediation: t('dispute'), petition: t('petition'), hazard: t('hazard') })
const others = computed(() => props.kinds.filter((k) => !everyday().includes(k.id) && k.id !== current.value))
const tabs = computed(() =>
  props.kinds.filter((k) => !others.value.includes(k)).map((k) => ({ id: k.id, text: short()[k.id] ?? say(k.title) })),
)
</script>

<template>
  <TabBar v-model="current" :tabs="tabs" :label="t('form.kind')">
    <MenuButton v-if="others.length" :text="t('otherKinds')" side="left" plain>
      <button v-for="k in others" :key="k.id" type="button" @click="current = k.id">{{ say(k.title) }}</button>
    </MenuButton>
  </TabBar>
</template>
