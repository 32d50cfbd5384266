import { flushPromises, mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { describe, expect, it } from 'vitest'
import { h, ref, type Component } from 'vue'
import CheckGroup from './CheckGroup.vue'
import ClearableInput from './ClearableInput.vue'
import ConfirmButton from './ConfirmButton.vue'
import NumberInput from './NumberInput.vue'
import PasswordInput from './PasswordInput.vue'

function bound(control: unknown, start: unknown, props = {}) {
  const model = ref(start)
  const update = (value: unknown) => { model.value = value }
  const render = () => h(control as Component, { ...props, modelValue: model.value, 'onUpdate:modelValue': update })
  const page = mount({ render }, { attachTo: document.body })
  const input = page.get('input')
  async function type(text: string) {
    input.element.value = text
    await input.trigger('input')
  }
  return { model, page, input, type }
}

describe('the controls of the kit', () => {
  it('keep a number within its limits, and leave the typed digits alone until the field is left', async () => {
    const { model, input, type } = bound(NumberInput, 30, { min: 7, max: 400 })
    await type('1')
    expect([input.element.value, model.value]).toEqual(['1', 7])
    await type('1000')
    await input.trigger('change')
    expect([input.element.value, model.value]).toEqual(['400', 400])
    await type('')
    await input.trigger('change')
    expect([input.element.value, model.value]).toEqual(['400', 400])
    model.value = 14
    await flushPromises()
    expect(input.element.value).toBe('14')
  })
  it('wait for an input method, and clear a text without losing the focus', async () => {
    const { model, page, input, type } = bound(ClearableInput, '')
    await input.trigger('compositionstart')
    await type('feng')
    expect(model.value).toBe('')
    input.element.value = '枫'
    await input.trigger('compositionend')
    expect(model.value).toBe('枫')
    await page.get('button').trigger('click')
    expect([model.value, document.activeElement]).toEqual(['', input.element])
  })
  it('show a password on request', async () => {
    const { page, input } = bound(PasswordInput, 'secret')
    expect(input.element.type).toBe('password')
    await page.get('button').trigger('click')
    expect([input.element.type, input.element.value]).toEqual(['text', 'secret'])
  })
  it('make a list of ticks where there was none', async () => {
    const { model, input } = bound(CheckGroup, undefined, { choices: [{ value: 'calls', text: 'Calls' }] })
    await input.setValue(true)
    expect(model.value).toEqual(['calls'])
  })
  it('act only after a confirmation', async () => {
    const button = mount(ConfirmButton, { props: { text: 'Revoke', question: 'Really?' }, global: { plugins: [createPinia()] } })
    async function answer(which: string) {
      await button.trigger('click')
      document.querySelector<HTMLElement>(`dialog footer ${which}`)!.click()
      await flushPromises()
      return [button.emitted('confirm')?.length, document.querySelector('dialog')]
    }
    expect(await answer('.btn:not(.main)')).toEqual([undefined, null])
    expect(await answer('.main')).toEqual([1, null])
  })
})
