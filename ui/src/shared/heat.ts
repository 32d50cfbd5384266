/** shades run from nothing to most; the last two bear white letters, in either theme. */
export const shades = ['#edf1f6', '#fde9c4', '#f9c27a', '#c2490f', '#8c1d18']

/** heat gives the colours of a number among others. A few matters are never the darkest. */
export function heat(n: number, most: number) {
  const step = Math.ceil((4 * n) / Math.max(most, 4))
  return { background: shades[step], color: step > 2 ? '#fff' : '#1b2530' }
}
