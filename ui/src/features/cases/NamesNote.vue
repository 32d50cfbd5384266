<script setup lang="ts">
// Tells whoever approves a typical case that names may remain in it.
import { t } from './words'
</script>

<template>
  <p class="note">{{ t('remainIssue') }}</p>
</template>
