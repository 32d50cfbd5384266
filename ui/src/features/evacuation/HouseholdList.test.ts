import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import HouseholdList from './HouseholdList.vue'
import type { List } from './lists'

const list = (first: string, people: number) => ({
  households: [
    { name: '1号', listed: 2, standing: first, people: 0 },
    { name: '2号', listed: 5, standing: 'partly', people, observations: [{ id: 'a', saw: 'moved', people, at: 1 }] },
  ],
}) as List

it('keeps a number that is being typed while another household is ticked off', async () => {
  const page = mount(HouseholdList, { props: { list: list('unvisited', 3) } })
  const count = page.get('input')
  expect(count.element.value).toBe('3')
  count.element.value = '1'
  await page.setProps({ list: list('away', 3) })
  await count.trigger('change')
  expect(page.emitted('tick')).toMatchObject([[{ line: 1, state: 'moved', people: 1, replaces: ['a'] }]])
  await page.setProps({ list: list('away', 4) })
  expect(count.element.value).toBe('4')
})

it('leads with who is still there, and moves no line until it is asked to', async () => {
  const page = mount(HouseholdList, { props: { list: list('away', 3) } })
  await page.setProps({ list: list('refused', 3) })
  expect(page.get('b').text()).toBe('2号')
  await page.get('button').trigger('click')
  expect(page.get('b').text()).toBe('1号')
})
