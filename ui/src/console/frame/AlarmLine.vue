<script setup lang="ts">
// One alarm: which matter, where, why, and who takes it on.
import { computed } from 'vue'
import { shortTime } from '../../shared/i18n'
import { levelLook } from '../../shared/state'
import { useBell } from '../../shared/stores/bell'
import { useSession } from '../../shared/stores/session'
import type { Alarm } from '../../shared/types'
import { t, type Key } from './words'

const props = defineProps<{ alarm: Alarm }>()
defineEmits<{ take: [alarm: Alarm] }>()
const bell = useBell()
const session = useSession()
const where = computed(() => (props.alarm.unit ? props.alarm.matter : props.alarm.place_name || props.alarm.organisation_name))
const what = computed(() => [bell.nameOf(props.alarm), where.value, props.alarm.underway].filter(Boolean).join(' · '))
const call = computed(() => bell.callText(props.alarm))
const phone = computed(() => (call.value && props.alarm.call?.phone) || props.alarm.phone)
</script>

<template>
  <p
    class="alarm"
    :class="alarm.level <= 2 && alarm.state === 'raised' ? 'loud' : 'quiet'"
    :role="alarm.state === 'raised' ? 'alert' : undefined"
  >
    <b class="level">
      <span aria-hidden="true">{{ levelLook[alarm.level] }}</span>
      {{ t(`alarm.level${alarm.level}` as Key) }}
    </b>
    <RouterLink v-if="alarm.record && !session.onlyAdmin" class="what" :to="`/r/${alarm.record}`" :title="what">{{ what }}</RouterLink>
    <span v-else class="what" :title="what">{{ what }}</span>
    <b v-if="call" class="call" :title="call">{{ call }}</b>
    <b v-else-if="alarm.again" class="call">{{ t('alarm.again', { name: alarm.again }) }}</b>
    <time class="soft">{{ shortTime(alarm.raised_at) }}</time>
    <RouterLink v-if="alarm.reason === 'backup' && session.isAdmin" to="/admin/health#backup">{{ t('alarm.see') }}</RouterLink>
    <a v-if="phone" class="btn small dial" :href="`tel:${phone}`" :title="phone">{{ t('frame.dial') }}</a>
    <span v-if="alarm.acknowledged_by" class="soft">✓ {{ t('alarm.acked', { name: alarm.acknowledged_by }) }}</span>
    <button v-else-if="bell.mayTake(alarm)" type="button" class="btn small danger" @click="$emit('take', alarm)">
      {{ t('alarm.ack') }}
    </button>
  </p>
</template>

<style scoped>
.alarm { display: flex; gap: 10px; align-items: center; min-width: 0; height: 37px; white-space: nowrap; }
.alarm > * { flex: none; }
.alarm > .what { flex: 0 1 auto; min-width: 6em; overflow: hidden; text-overflow: ellipsis; font-weight: 600; }
.alarm > .call { flex: 0 1 auto; min-width: 12em; overflow: hidden; text-overflow: ellipsis; }
.loud b { color: var(--red); }
@media (max-width: 1000px) {
  .alarm > time, .alarm > .dial { display: none; }
  .alarm > .what { min-width: 3em; }
  .alarm > .call { min-width: 10em; } /* The number to call stays readable. */
}
@media (max-width: 420px) {
  .alarm > .call { min-width: 3em; }
}
</style>
