<script setup lang="ts">
// What keeps the county from getting over a lost box, in red, and the way to a
// recovery code. One that ends the sheets which people keep takes a second person.
import { reactive, ref } from 'vue'
import type { County } from '../../shared/types'
import { t } from './words'

defineProps<{ county: County; mayMake: boolean; busy: boolean; problem?: string }>()
const emit = defineEmits<{ make: [countersign?: { username: string; password: string; code: string }] }>()
const renewing = ref(false)
const second = reactive({ username: '', password: '', code: '' })
</script>

<template>
  <section v-if="county.recovery_problems?.length || mayMake" class="card recovery">
    <h2>{{ t('recovery.title') }}</h2>
    <p v-for="p in county.recovery_problems" :key="p" class="error" role="alert"><b>▲ {{ p }}</b></p>
    <template v-if="mayMake">
      <p v-if="!county.code_version">
        <button type="button" class="btn main" :disabled="busy" @click="emit('make')">{{ t('recovery.make') }}</button>
      </p>
      <template v-else>
        <p class="soft">{{ t('recovery.version', { n: county.code_version }) }}</p>
        <p v-if="!renewing"><button type="button" class="btn" @click="renewing = true">{{ t('recovery.renew') }}</button></p>
        <form v-else class="field renew" @submit.prevent="emit('make', { ...second })">
          <p>{{ t('county.second') }}</p>
          <label for="second-name">{{ t('recovery.username') }}</label>
          <input id="second-name" v-model="second.username" autocomplete="off" maxlength="64" required>
          <label for="second-password">{{ t('recovery.password') }}</label>
          <input id="second-password" v-model="second.password" type="password" autocomplete="new-password" maxlength="128" required>
          <label for="second-code">{{ t('sign.secondIfAny') }}</label>
          <input id="second-code" v-model="second.code" autocomplete="off" maxlength="32">
          <p><button type="submit" class="btn main" :disabled="busy">{{ t('recovery.renew') }}</button></p>
        </form>
      </template>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    </template>
  </section>
</template>

<style scoped>
.recovery { display: grid; gap: 10px; }
.renew { max-width: 420px; gap: 8px; }
</style>
