<script setup lang="ts">
// An input of a step whose choices the box has listed.
import { computed } from 'vue'
import { chosen } from '../shared/asks'
import { say } from '../shared/i18n'
import type { useStep } from '../shared/step'
import type { Ask } from '../shared/types'

const props = defineProps<{ ask: Ask; step: ReturnType<typeof useStep> }>()
const at = computed({ get: () => chosen(props.ask, props.step.inputs.value), set: (n) => props.step.choose(props.ask, n) })
const id = computed(() => `f-${props.ask.key}`)
const titles = computed(() => props.ask.choices!.map((c) => c.title))
/** A few short choices stand side by side. */
const segmented = computed(() => [2, 3].includes(titles.value.length) && titles.value.join('').replace(/[^ -~]/g, '..').length <= 30)
</script>

<template>
  <el-form-item :label="say(ask.title)" :label-for="segmented ? undefined : id" :error="step.errors.value[ask.key]">
    <el-radio-group v-if="segmented" :id="id" v-model="at" :aria-label="say(ask.title)">
      <el-radio-button v-for="(title, n) in titles" :key="n" :value="n">{{ title }}</el-radio-button>
    </el-radio-group>
    <el-select v-else :id="id" v-model="at" :empty-values="[-1]" :value-on-clear="-1">
      <el-option v-for="(title, n) in titles" :key="n" :value="n" :label="title" />
    </el-select>
  </el-form-item>
</template>
