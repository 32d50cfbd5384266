import { describe, expect, it, vi } from 'vitest'
import { shallowRef } from 'vue'
import type { Action, RecordView } from './types'
import { lacksWording, useStepWording, useWording, type Offer } from './wording'

const plain: Offer = { text: 'The lamp is out', hint: '', missing: true, steps: ['dispatch', 'reword'] }
const doubtful: Offer = { ...plain, text: '', draft: 'The lamp at no. 12 is out', concerns: ['a house number'] }
const matter = (wording: Offer) => ({ wording }) as RecordView
const action = (step: string) => ({ step, holder: step === 'dispatch' ? 'to' : undefined }) as Action
const inStep = (offer: Offer, step = 'dispatch', inputs = {}) => useStepWording(matter(offer), action(step), () => inputs)

describe('a proposal with concerns', () => {
  it('holds a press until the yes, and then lets it go on once', () => {
    const wording = useWording(shallowRef(doubtful))
    const resume = vi.fn()
    expect(wording.text.value).toBe(doubtful.draft)
    expect([wording.holds({ resume }), wording.holds({ resume })]).toEqual([true, true])
    wording.agree()
    wording.agree()
    expect(resume).toHaveBeenCalledOnce()
    expect(wording.holds({ resume })).toBe(false)
  })
  it('has a yes only for the text to which it was given', () => {
    const offer = shallowRef(doubtful)
    const wording = useWording(offer)
    wording.agree()
    offer.value = { ...doubtful, draft: `${doubtful.draft}, says the widow` }
    expect(wording.doubtful.value).toBe(true)
  })
  it('goes after an edit, but a space is none, even when the report has changed since', () => {
    const offer = shallowRef(doubtful)
    const wording = useWording(offer)
    wording.text.value += ' '
    offer.value = plain
    expect([wording.doubtful.value, wording.behind.value]).toEqual([true, true])
    wording.text.value = 'A lamp is out'
    expect(wording.doubtful.value).toBe(false)
  })
  it('drops a held press when the text is edited', () => {
    const wording = useWording(shallowRef(doubtful))
    const resume = vi.fn()
    wording.holds({ resume })
    wording.text.value = 'A lamp'
    wording.agree()
    expect(resume).not.toHaveBeenCalled()
  })
})

describe('a step', () => {
  it('needs its form while a wording is missing or doubtful', () => {
    const offers = [plain, { ...doubtful, missing: false }, { ...plain, missing: false }]
    expect(offers.map((offer) => lacksWording(matter(offer), action('dispatch')))).toEqual([true, true, false])
    expect(lacksWording(matter(plain), action('accept'))).toBe(false)
  })
  it('sends a wording that stands only if it is edited', () => {
    const wording = inStep({ ...plain, missing: false })
    expect(wording.said().wording).toBeUndefined()
    wording.text.value = ' '
    expect(wording.isEmpty()).toBe(true)
    wording.text.value = 'Two lamps are out'
    expect(wording.said().wording).toBe('Two lamps are out')
  })
  it('takes in what is added while its form is open', () => {
    const wording = inStep(plain)
    wording.follow(matter({ ...plain, text: 'The lamp is out. So is the next' }))
    expect(wording.said().wording).toBe('The lamp is out. So is the next')
  })
  it('gives the contact only with the tick, and never to a unit that the report mentions', () => {
    const offer = { ...plain, contact: true, no_contact: ['village'] }
    const ticked = (wording: ReturnType<typeof inStep>) => {
      wording.contact.value = true
      return wording.said().contact
    }
    expect(inStep(offer, 'dispatch', { to: 'police' }).said().contact).toBeUndefined()
    expect(ticked(inStep(offer, 'dispatch', { to: 'police' }))).toBe(true)
    expect(ticked(inStep(offer, 'dispatch', { to: 'village' }))).toBeUndefined()
    expect(ticked(inStep(offer, 'dispatch', { targets: ['police', 'village'] }))).toBeUndefined()
    expect(ticked(inStep(offer, 'reword'))).toBeUndefined()
    expect(ticked(inStep(plain, 'dispatch', { to: 'police' }))).toBeUndefined()
  })
})
