import { later } from '../../shared/later'

export const LearnedCard = later(() => import('./LearnedCard.vue'))
