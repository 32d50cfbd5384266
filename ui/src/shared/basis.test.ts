import { describe, expect, it } from 'vitest'
import { ref, type Ref } from 'vue'
import { ApiError } from './api'
import { useBasis } from './basis'
import { t } from './i18n'

/** opened is a form, and a box that refuses a save which was based on an older version. */
async function opened() {
  const box = { version: 1, stored: { name: '甲', phone: '1', roles: ['duty', 'leader'] } }
  const values = ref({ name: '', phone: '', roles: [] as string[] })
  const basis = useBasis(values, async (version) => {
    version.value = `${box.version}`
    return structuredClone(box.stored)
  })
  await basis.load()
  const change = (to: Partial<typeof box.stored>) => {
    box.stored = JSON.parse(JSON.stringify({ ...box.stored, ...to }))
    return `${++box.version}`
  }
  const save = () => basis.save(async (version: Ref<string>) => {
    if (version.value !== `${box.version}`) {
      throw new ApiError({ type: '', title: '', code: 'changed_meanwhile', detail: '', status: 409, request_id: '' })
    }
    version.value = change(values.value)
  })
  return { box, values, change, save }
}

describe('a form that is out of date', () => {
  it('keeps what was typed, and gives back no role that was taken away', async () => {
    const { box, values, change, save } = await opened()
    change({ roles: ['duty'], phone: '2' })
    values.value.name = '乙'
    values.value.roles.push('mediator')
    await expect(save()).rejects.toThrow(t('error.changedOther'))
    expect(box.stored.name).toBe('甲')
    await save()
    expect(box.stored).toEqual({ name: '乙', phone: '2', roles: ['duty', 'mediator'] })
  })

  it('says so when both changed the same value', async () => {
    const { values, change, save } = await opened()
    change({ name: '丙' })
    values.value.name = '乙'
    await expect(save()).rejects.toThrow(t('error.changedSame'))
    expect(values.value.name).toBe('乙')
  })

  it('is saved at once when nothing that it shows has changed', async () => {
    const { box, values, change, save } = await opened()
    change({})
    values.value.name = '乙'
    await save()
    expect(box.stored.name).toBe('乙')
  })
})
