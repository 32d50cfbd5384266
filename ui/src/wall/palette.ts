// Colours that scripts choose; the others stand in wall.css. Nothing is told by colour alone.

/** shades of a place by its load, dark to bright, one hue. White is read on all but the last, which has dark letters. */
export const shades = ['#0e284c', '#133d75', '#1755a0', '#1470cc', '#8fd8ff']
/** scaleOf gives the numbers at which the shades begin. They are fixed, so that three matters never glow like thirty. */
export const scaleOf = (townships: boolean, yearly: boolean) =>
  [1, 3, 8, 20].map((n, i) => (i ? n * (townships ? 10 : 1) * (yearly ? 5 : 1) : 1))
export const classOf = (n: number, scale: number[]) => scale.filter((from) => n >= from).length

/** marks: shape and tone of an urgency or a clock, beside its word. */
export const urgencyMark: Record<string, { shape: string; tone: string }> = {
  emergency: { shape: '●', tone: 'red' },
  urgent: { shape: '▲', tone: 'amber' },
}
export const levelMark: Record<number, string> = { 1: '●', 2: '▲', 3: '■', 4: '○' }
