<script setup lang="ts">
// Who is signed in, with their account, the theme, the language and the way out.
import MenuButton from '../../kit/MenuButton.vue'
import { lang, otherLang } from '../../shared/i18n'
import { signOut } from '../../shared/person'
import { useSession } from '../../shared/stores/session'
import { nextTheme, theme } from '../theme'
import type { Entry } from './nav'
import { t } from './words'

defineProps<{ pages: Entry[] }>()
const session = useSession()
</script>

<template>
  <MenuButton class="who" plain :text="session.session!.user.name">
    <p class="soft small">{{ [...new Set(session.session!.grants.map((grant) => grant.role_title))].join(t('mark.and')) }}</p>
    <RouterLink v-for="page in pages" :key="page.to" :to="page.to">{{ page.text }}</RouterLink>
    <button type="button" :aria-pressed="theme === 'dark'" @click="nextTheme">
      {{ t('theme.dark') }} <span v-if="theme === 'dark'" aria-hidden="true">✓</span>
    </button>
    <button type="button" @click="otherLang">{{ lang === 'en' ? '中文' : 'English' }}</button>
    <button type="button" @click="signOut">{{ t('nav.out') }}</button>
  </MenuButton>
</template>

<style scoped>
.who { font-size: 14px; font-weight: 600; }
.who :deep(.bare) { padding: 4px 6px; border-radius: 5px; }
p { min-width: 9em; margin-bottom: 4px; padding: 4px 12px 6px; border-bottom: 1px solid var(--line); white-space: normal; }
</style>
