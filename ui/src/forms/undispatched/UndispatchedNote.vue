<script setup lang="ts">
// Replaces the form when the matter is saved but its dispatch failed: says what did and did not happen, and what can be done.
import { computed, onMounted, ref } from 'vue'
import type { Undispatched } from '../../shared/intake/saving'
import type { Intake } from '../../shared/intake/useIntake'
import { useReference } from '../../shared/stores/reference'
import { t } from './words'

const props = defineProps<{ intake: Intake; failure: Undispatched; href: string }>()
const unit = computed(() => useReference().organisations.find((o) => o.code === props.failure.to))
const said = computed(() => ({ number: props.failure.matter.number ?? '', unit: unit.value?.name ?? props.failure.to }))
const heading = ref<HTMLElement>()
onMounted(() => heading.value?.focus())
</script>

<template>
  <section class="error pile undispatched" role="alert">
    <h2 ref="heading" tabindex="-1">{{ t(failure.refused ? 'refusedDispatch' : 'unsureDispatch', said) }}</h2>
    <p class="wrap">{{ failure.matter.title }}</p>
    <p>{{ failure.why }}</p>
    <p>{{ t('phoneUnit') }} <b v-if="unit?.phone" class="num">{{ unit.name }} {{ unit.phone }}</b></p>
    <p class="row">
      <button v-if="!failure.refused" type="button" class="btn main" :aria-busy="intake.busy.value" @click="intake.saving.dispatchAgain">
        {{ t('sendAgain') }}
      </button>
      <a class="btn" :class="{ main: failure.refused }" :href="href">{{ t('openMatter') }}</a>
      <button type="button" class="btn" @click="intake.startNew">{{ t('nextMatter') }}</button>
    </p>
  </section>
</template>
