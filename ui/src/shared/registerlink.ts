// The link to one register, for features that give their register a tab.
import type { Link } from './features'
import { useReference } from './stores/reference'

/** Gives no link where the catalogue lacks the register. It is offered to those who read or keep the register. */
export function registerLink(id: string, where: Pick<Link, 'at' | 'order' | 'unlisted' | 'module'>): Link[] {
  const reference = useReference()
  const kind = reference.kind(id)
  if (!kind) return []
  const roles = [...(kind.readers ?? []), ...kind.steps.flatMap((step) => (step.effect === 'amend' ? step.roles : []))]
  const initials = reference.table('kind').find((option) => option.code === id)?.initials
  const module = id.includes('/') ? undefined : id // A township made its own register in order to use it.
  return [{ module, ...where, path: `registers?register=${id}`, title: kind.title, initials, may: (session) => session.has(...roles) }]
}
