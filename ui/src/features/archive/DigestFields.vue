<script setup lang="ts">
// The digest of a case as the county reads it, to be corrected or withheld. The form around it saves through `before`.
import { computed, nextTick, onUnmounted, ref } from 'vue'
import type { RecordView } from '../../shared/types'
import { useReview } from './review'
import { t } from './words'

const props = defineProps<{ record: RecordView, before: (save?: () => Promise<boolean>) => void, headed?: boolean }>()
const review = useReview(() => props.record)
const editing = ref(false)
const alert = ref<HTMLElement>()
const states = computed(() => (['shared', 'waits', 'withheld'] as const).filter((state) =>
  state === review.stored.state || state === 'withheld' || (state === 'shared' && review.stored.may_share)))
props.before(async () => {
  const saved = await review.save()
  await nextTick()
  alert.value?.scrollIntoView({ block: 'nearest' })
  return saved
})
onUnmounted(() => props.before())
</script>

<template>
  <section class="pile digest">
    <h3 v-if="headed">{{ t('digest') }}</h3>
    <p class="soft">{{ t('releaseMeans') }} {{ t('countyKeeps') }}</p>
    <template v-if="editing">
      <label class="field">{{ t('digestTitle') }} <input v-model="review.wording.title" maxlength="120"></label>
      <label class="field">{{ t('digestFacts') }} <textarea v-model="review.wording.facts" rows="4" maxlength="4000" /></label>
      <label class="field">{{ t('digestTerms') }} <textarea v-model="review.wording.terms" rows="3" maxlength="4000" /></label>
    </template>
    <div v-else class="wording">
      <strong>{{ review.wording.title }}</strong>
      <p class="wrap">{{ review.wording.facts }}</p>
      <p class="wrap">{{ review.wording.terms }}</p>
    </div>
    <div class="row">
      <div class="row grow" role="radiogroup" :aria-label="t('digest')">
        <label v-for="state in states" :key="state" class="row">
          <input v-model="review.state" type="radio" name="digest" :value="state">{{ t(`choice.${state}`) }}
        </label>
      </div>
      <button v-if="!editing" type="button" class="btn" @click="editing = true">{{ t('correctDigest') }}</button>
    </div>
    <p v-if="review.state === 'waits'" class="soft small">{{ t('digest.waits') }}</p>
    <p v-if="editing || review.stored.corrected" class="soft small">{{ t('correctionStays') }}</p>
    <p v-if="review.problem" ref="alert" class="error" role="alert">{{ review.problem }}</p>
  </section>
</template>

<style scoped>
.digest { gap: 8px; }
.wording { padding: 8px 12px; border: 1px solid var(--line); border-radius: 6px; }
[role=radiogroup] { flex-wrap: wrap; gap: 8px 20px; }
</style>
