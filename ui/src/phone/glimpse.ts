// The top of the first page as markup, for early.js. It has nothing that the kept lists lack, and goes with them.
import { photographed } from '../shared/offline/camera'
import { glimpsePlace } from '../shared/person'

/** copyOf takes only what is named: the outbox, for one, lies sealed. */
function copyOf(part: Element, children: string, most = Infinity): Element {
  const copy = part.cloneNode() as Element
  copy.append(...Array.from(part.children).filter((c) => c.matches(children)).slice(0, most).map((c) => c.cloneNode(true)))
  return copy
}

/** keepGlimpse is given the element of My day. */
export function keepGlimpse(day: Element) {
  const [app, mine] = [day.closest('#app'), day.querySelector('.queue')]
  if (!app || !mine) return
  const [frame, main, top] = [copyOf(app, 'header, nav'), copyOf(day.parentElement!, ':not(*)'), copyOf(day, '.camera, .pair, a')]
  top.append(copyOf(mine, '*', 4))
  main.append(top)
  frame.querySelector('header')!.after(main)
  frame.querySelectorAll('.lost, nav b').forEach((passing) => passing.remove())
  frame.querySelectorAll('button').forEach((button) => button.setAttribute('aria-disabled', 'true'))
  const release = document.querySelector<HTMLScriptElement>('script[type=module]')?.src
  const glimpse = { release, at: Date.now(), looks: document.documentElement.className, markup: frame.innerHTML }
  try {
    localStorage.setItem(glimpsePlace, JSON.stringify(glimpse))
  } catch {
    localStorage.removeItem(glimpsePlace) // a full phone opens more slowly
  }
}

/** endGlimpse gives way to the page. A camera that was opened meanwhile still delivers. */
export function endGlimpse() {
  const glimpse = document.getElementById('glimpse')
  const camera = glimpse?.querySelector('input')
  glimpse?.remove()
  if (camera?.files?.length) photographed(camera)
  else if (camera?.hasAttribute('data-pressed')) {
    document.body.append(Object.assign(camera, { hidden: true, onchange: () => { photographed(camera); camera.remove() } }))
  }
}
