<script setup lang="ts">
// Cards that stand against offices, never against persons.
import { inject } from 'vue'
import { t } from './i18n'
import { feedKey } from './keys'
import WallPanel from './WallPanel.vue'

const { data } = inject(feedKey)!
</script>

<template>
  <WallPanel :title="t('wall.cards.title')" class="list cards">
    <ul>
      <li v-for="c in data.cards" :key="c.name">
        <p>
          <b>{{ c.name }}</b>
          <em v-if="c.red" class="red">■ {{ t('wall.cards.red') }} {{ c.red }}</em>
          <em v-if="c.yellow" class="amber">▲ {{ t('wall.cards.yellow') }} {{ c.yellow }}</em>
        </p>
      </li>
    </ul>
  </WallPanel>
</template>
