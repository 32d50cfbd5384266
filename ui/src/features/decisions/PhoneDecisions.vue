<script setup lang="ts">
import type { Component } from 'vue'
import { useDecisions } from '../../shared/stores/decisions'
import { useWorkbench } from '../../shared/stores/workbench'
import { useAgain } from './again'
import DecisionCard from './DecisionCard.vue'
import LostCard from './LostCard.vue'
import { t } from './words'

defineProps<{ stepForm: Component }>()
const decisions = useDecisions()
const workbench = useWorkbench()
const { form, problem, again } = useAgain()
function decided() {
  form.value = null
  void workbench.load()
}
</script>

<template>
  <div class="stack">
    <h1>{{ t('nav.decisions') }}</h1>
    <p class="soft">{{ t('decide.hint') }}</p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <LostCard v-for="l in decisions.list?.county" :key="l.id" :lost="l" @done="decided" />
    <p v-if="!decisions.count && !decisions.list?.items.length" class="card soft">✓ {{ t('decide.none') }}</p>
    <DecisionCard
      v-for="d in decisions.list?.items"
      :key="d.record.id + d.cause"
      :decision="d"
      :href="`#r/${d.record.id}`"
      @done="decided"
      @form="(c, s) => again(d, c, s)"
    />
    <component :is="stepForm" v-if="form" v-bind="form" @done="decided" @close="form = null" />
  </div>
</template>
