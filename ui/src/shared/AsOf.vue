<script setup lang="ts">
// Of when figures are, and whom they lack.
import { dateTime } from './format'
import type { Schemas } from './behind'
import { t } from './i18n'

defineProps<{ scope: { as_of: number; cover: Schemas['Cover']; behind?: boolean } }>()
</script>

<template>
  <p class="row soft small">
    <span>{{ t('common.asof') }} <time>{{ dateTime(scope.as_of) }}</time></span>
    <b v-if="scope.behind" class="amber">▲ {{ t('figure.counting') }}</b>
    <b v-if="scope.cover.silent.length" class="amber">
      ▲ {{ t('figure.silent', { names: scope.cover.silent.join(t('mark.and')), time: dateTime(scope.cover.as_of) }) }}
    </b>
    <span v-if="scope.cover.missing.length" :title="scope.cover.missing.join(t('mark.and'))">
      · {{ t('figure.missing', { n: scope.cover.missing.length }) }}
    </span>
  </p>
</template>
