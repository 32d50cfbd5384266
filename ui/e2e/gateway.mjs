// The administrator connects providers on the gateway's page. One server on loopback stands in for them all.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { accessible } from './accessible.mjs'
import { assert } from './kit.mjs'
import { look } from './picture.mjs'

export async function gatewayTest({ context, signIn, test }) {
  await test('providers are connected in plain words, and a trial shows their answer', async () => {
    const asked = []
    let answer = ''
    const server = createServer((request, response) => {
      asked.push(decodeURIComponent(request.url))
      response.end(answer)
    }).listen(0, '127.0.0.1').unref()
    await once(server, 'listening')
    const address = `http://127.0.0.1:${server.address().port}`
    const page = await signIn(await context(), 'sysadmin', '/app/admin/gateway')
    const [sms, voice, group] = ['短信', '语音电话', '工作群'].map((name) => page.getByRole('region', { name, exact: true }))
    const press = (name, within = page) => within.getByRole('button', { name, exact: true }).click()

    await sms.getByLabel('通过什么发送').selectOption({ label: '阿里云' })
    await sms.getByLabel('接口地址').fill(address)
    await sms.getByLabel('AccessKey ID').fill('key-id')
    await sms.getByLabel('AccessKey Secret').fill('key-secret')
    await sms.getByLabel('短信签名').fill('枫桥镇政府')
    await sms.getByLabel('模板编号').fill('SMS_1')
    await sms.getByLabel('模板内容').fill('${address}发生${x}，请立即到岗。')
    await press('保存')
    await sms.getByText('要有一个变量填“事由”').waitFor()
    await sms.getByLabel('变量 x 填').selectOption({ label: '事由' })
    await sms.getByText('某某村发生防汛预警，请立即到岗。').waitFor()
    await look(page, 'gateway-template')
    await page.getByLabel('试发到这个号码').fill('13900000001')
    answer = '{"Code":"isv.OUT_OF_SERVICE","Message":"业务停机"}'
    await press('保存并试发短信')
    await page.getByRole('alert').getByText(/余额不足.*业务停机/).waitFor()
    assert(asked[0].includes('"x":"测试无需应答"'), asked[0])
    await look(page, 'gateway-refused')

    await voice.getByLabel('通过什么发送').selectOption('get')
    await voice.getByLabel('网关的地址').fill(`${address}/call?say={内容}&number=`)
    await press('手机号', voice)
    await group.getByLabel('通过什么发送').selectOption({ label: '钉钉群机器人' })
    await group.getByLabel('机器人的地址').fill(`${address}/robot/send?access_token=robot-key`)
    await group.getByLabel('加签密钥').fill('SEC1')
    answer = '{"errcode":0,"errmsg":"ok"}'
    await press('保存并试打电话')
    await page.getByText(answer).waitFor()
    await page.getByText('已提交', { exact: true }).waitFor()
    assert(asked[1].endsWith('&number=13900000001'), asked[1])

    await page.reload()
    assert((await group.getByLabel('机器人的地址').inputValue()) === `${address}/robot/send`, 'the key is shown again')
    await press('保存并试发到群')
    await page.getByText(answer).scrollIntoViewIfNeeded()
    assert(/access_token=robot-key&sign=/.test(asked[2]), asked[2])
    await look(page, 'gateway-taken')
    await accessible(page, 'gateway')

    for (const way of [sms, voice, group]) await way.getByLabel('通过什么发送').selectOption({ label: '不使用' })
    await press('保存')
    await page.getByText('✓ 已保存').waitFor()
    await page.context().close()
    server.close()
  })
}
