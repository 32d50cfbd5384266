<script setup lang="ts">
// The support bundle of this box, for a technician who is not here.
import { download } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { t } from './words'

const { busy, problem, run } = useTask()
const save = () => run(() => download('/support-bundle'))
</script>

<template>
  <section class="card row">
    <span class="soft grow">{{ t('support.hint') }}</span>
    <button type="button" class="btn" :disabled="busy" @click="save">{{ t('support.download') }}</button>
    <span v-if="problem" class="error" role="alert">{{ problem }}</span>
  </section>
</template>
