import type { Organisation } from '../../shared/types'

/** officialCode is the division code of a county, township or village. The codes that the box makes mean nothing to people. */
export const officialCode = (o?: Organisation) => (o && /^\d+$/.test(o.code) ? o.code : '')
