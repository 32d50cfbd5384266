export interface Mark { sort: string; name?: string; village?: string; lng?: number; lat?: number; reading?: string; warns?: boolean }
/** Shown is a place as the map shows it: its number of matters, and the words and colour for that. */
export interface Shown { code: string; name: string; n: number; figure: string; look: string; fill: string }

/** glyphs are drawn from their middle, in units. */
export const glyphs: Record<string, string> = {
  urgent: 'm0-12l12 21h-24z',
  moving: 'm-11 0a11 11 0 1 0 22 0a11 11 0 1 0-22 0z',
  shelter: 'm0-12l12 11h-4v11h-16v-11h-4z',
  camera: 'm-11-7h15v5l7-4v12l-7-4v5h-15z',
  station: 'm-9-10h18v11l-9 10-9-10z',
}
