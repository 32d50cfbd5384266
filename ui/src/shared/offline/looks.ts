// Large letters, and black on white for the sun. They belong to the phone, whoever holds it.
import { reactive, watchEffect } from 'vue'

export const looks = reactive({ large: localStorage.getItem('large') === 'on', sun: localStorage.getItem('sun') === 'on' })

watchEffect(() => {
  for (const [name, on] of Object.entries(looks)) {
    document.documentElement.classList.toggle(name, on)
    localStorage.setItem(name, on ? 'on' : 'off')
  }
})
