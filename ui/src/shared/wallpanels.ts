/** The panels that a stored page of the wall shows. It may name `skyline`, a chart of the numbers that the map has. */
export function shownPanels(panels: string[]): string[] {
  const kept = panels.filter((name) => name !== 'skyline')
  return kept.length ? kept : ['map']
}
