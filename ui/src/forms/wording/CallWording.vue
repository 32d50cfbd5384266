<script setup lang="ts">
// The wording in the form of a new matter. Where none will go, it keeps its place unseen.
import type { Intake } from '../../shared/intake/useIntake'
import WordingBox from './WordingBox.vue'
import { t } from './words'

const props = defineProps<{ intake: Intake; rows: number }>()
const { wording, accusing, kindID } = props.intake
const { failed, needless } = wording
</script>

<template>
  <WordingBox
    id="call-wording" :class="{ kept: accusing || needless }" :wording="wording" :rows="rows"
    :placeholder="t(failed ? 'failed' : 'follows')" :plain="t(kindID === 'event' ? 'only' : 'inMessage')"
  />
</template>

<style scoped>
.kept { visibility: hidden; }
</style>
