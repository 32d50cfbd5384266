import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import HouseholdList from './HouseholdList.vue'
import type { List } from './lists'

const list = (first: string, people: number) =>
  ({ households: [{ name: '1号', listed: 2, state: first, people: 2 }, { name: '2号', listed: 3, state: 'moved', people }] }) as List

it('keeps a number that is being typed while another household is ticked off', async () => {
  const page = mount(HouseholdList, { props: { list: list('open', 3) } })
  const count = page.get('input')
  expect(count.element.value).toBe('3')
  count.element.value = '1'
  await page.setProps({ list: list('away', 3) })
  await count.trigger('change')
  expect(page.emitted('tick')).toEqual([[{ line: 1, state: 'moved', people: 1 }]])
  await page.setProps({ list: list('away', 4) })
  expect(count.element.value).toBe('4')
})
