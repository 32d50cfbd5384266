<script setup lang="ts">
// The part of the emergency sheet that says how to restore. On that day the manual may be lost with the box.
import { t } from './words'
</script>

<template>
  <h2>3 {{ t('sheet.restore') }}</h2>
  <ol>
    <li>{{ t('sheet.install') }} <code>fengqiao init; systemctl start fengqiao; fengqiao setup-code</code></li>
    <li>{{ t('sheet.open') }}</li>
    <li>{{ t('sheet.review') }}</li>
  </ol>
</template>

<style scoped>
h2 { margin-top: 18px; }
ol { margin: 4px 0 0; padding-left: 22px; font-size: 13px; }
code { display: block; font-family: Consolas, "Noto Sans Mono CJK SC", monospace; }
</style>
