// Starts the demo county once, for the journeys of a mediator (pool.mjs) and of a petition (petition.mjs).
import { startCounty } from './boxes.mjs'
import { petitionTests } from './petition.mjs'
import { poolTests } from './pool.mjs'

export const startsItsBoxes = true

export default async function ({ data, port, ...kit }) {
  const { county, fengqiao, diankou, lines } = await startCounty(data, port)
  await poolTests({ ...kit, county, fengqiao, diankou })
  await petitionTests({ ...kit, county, township: fengqiao, lines })
}
