// The inputs that the box declares for an action.
import { say } from './i18n'
import { useReference } from './stores/reference'
import type { Action, Ask, AskChoice, Field, StepDef } from './types'

type Inputs = Record<string, unknown>

export const proposed = (asks: Ask[]): Inputs => Object.fromEntries(asks.filter((a) => a.value !== undefined).map((a) => [a.key, a.value]))

/** The inputs that a choice sets. */
export const setBy = (ask: Ask, choice: AskChoice): Inputs => ({ [ask.key]: choice.value, ...choice.with })

/** The position of the choice that the inputs hold, or -1. A document that is filed again fits by its value alone. */
export function chosen(ask: Ask, inputs: Inputs): number {
  const choices = ask.choices ?? []
  const exact = choices.findIndex((c) => Object.entries(setBy(ask, c)).every(([key, v]) => (inputs[key] ?? '') === v))
  return exact >= 0 ? exact : choices.findIndex((c) => c.value === inputs[ask.key])
}

/** Fits inputs that were chosen for another matter to this one's action, whose clocks may differ. */
export function fitted(action: Action | undefined, inputs: Inputs): Inputs {
  const lists = action?.asks?.filter((ask) => ask.choices?.some((c) => c.with)) ?? []
  return Object.assign({ ...inputs }, ...lists.map((ask) => setBy(ask, ask.choices![Math.max(0, chosen(ask, inputs))])))
}

/** The field that draws an input. People name another record by its number. */
export const fieldOf = ({ key, title, type, required, table, lookup }: Ask): Field =>
  ({ key, title, required, type: type === 'record' ? 'label' : type, table: type === 'codes' && lookup ? 'advisers' : table })

/** The inputs that the catalogue declares for a step, or nothing if only its record can. */
export function plannedAsks({ effect, holder }: { effect: string; holder?: string }): Ask[] | undefined {
  const asks = useReference().catalogue?.asks
  return asks?.[`${effect}/${holder}`] ?? asks?.[effect]
}

/** The action of a step that a matter will offer once an earlier step is taken. */
export function planned(step: StepDef): Action {
  const { id, title, effect, fields, inputs, note, holder } = step
  return { step: id, title: say(title), allowed: true, effect, fields, inputs, note, holder, asks: plannedAsks(step) }
}
