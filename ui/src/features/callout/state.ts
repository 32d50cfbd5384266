import type { Schemas } from '../../shared/behind'

/** stateOf names the state that the box gives a person. Who was not reached counts as silent. */
export const stateOf = (p: Schemas['PersonState']) => p.answer ?? (p.unreached ? 'unreached' as const : 'silent' as const)
