<script setup lang="ts">
// Beside the inbox: the message for the matter that was just dispatched, and the way to chase the units.
import { ref } from 'vue'
import TaskMessage from '../../forms/message/TaskMessage.vue'
import { notice } from '../../forms/notice'
import { later } from '../../shared/later'
import { t } from './words'

const ChasingDialog = later(() => import('./ChasingDialog.vue'))
const chasing = ref(false)
</script>

<template>
  <section class="tasks">
    <TaskMessage v-if="notice?.task && notice.matter" :key="notice.matter.id" :record="notice.matter.id" :task="notice.task" />
    <button type="button" class="btn chase" :title="t('chaseAbout')" @click="chasing = true">{{ t('chase') }}</button>
    <Teleport v-if="chasing" to="body"><ChasingDialog @close="chasing = false" /></Teleport>
  </section>
</template>

<style scoped>
.task-message { margin-bottom: 12px; padding: 0; border: 0; background: none; box-shadow: none; }
.chase { width: 100%; }
</style>
