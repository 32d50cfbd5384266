// This opens the link of a receipt or a task. Everything else works without it: it makes pictures small before they are sent, offers the
// place, and keeps what was typed while a page is loaded again.
(function () {
  'use strict'
  var pixels = 1920 * 1440 // by area, so that a long screenshot stays readable
  var longest = 16000 // what a canvas takes

  var path = location.pathname === '/task' ? '/task' : '/receipt'

  // The token stays in the fragment, so that the page can be saved and loaded again. Only the body of a request carries it.
  function openLink() {
    if (!/^#\d{12}/.test(location.hash)) return
    var form = document.body.appendChild(document.createElement('form'))
    form.method = 'post'
    form.enctype = 'multipart/form-data'
    form.action = path + location.hash
    var token = form.appendChild(document.createElement('input'))
    token.type = 'hidden'
    token.name = 'link'
    token.value = location.hash.slice(1)
    form.submit()
  }
  document.querySelectorAll('input[name=link]').forEach(function (token) { token.form.action = path + '#' + token.value })
  window.addEventListener('hashchange', openLink)
  if (document.querySelector('[data-opens]')) openLink()

  document.querySelectorAll('.keep').forEach(function (keep) {
    var link = keep.querySelector('input')
    link.value = location.origin + link.defaultValue
    keep.hidden = false
    keep.querySelector('button').addEventListener('click', function () {
      link.select()
      link.setSelectionRange(0, link.value.length)
      // Unlike the clipboard API, this also works over plain HTTP and inside WeChat. If it fails, the link stays selected.
      if (document.execCommand('copy')) this.textContent = this.dataset.done
    })
  })

  var fault = document.querySelector('.fault')
  if (fault) {
    fault.focus()
    fault.addEventListener('click', function (event) {
      var field = event.target.hash && document.querySelector(event.target.hash)
      if (!field) return
      event.preventDefault()
      field.focus()
    })
  }

  function shrink(file) {
    if (!/^image\/(jpeg|png|webp)$/.test(file.type) || file.size < 400000 || !window.createImageBitmap) return Promise.resolve(file)
    return createImageBitmap(file).then(function (image) {
      var scale = Math.min(1, Math.sqrt(pixels / (image.width * image.height)))
      scale = Math.max(scale, Math.min(1, 720 / Math.min(image.width, image.height)))
      scale = Math.min(scale, longest / Math.max(image.width, image.height))
      var canvas = document.createElement('canvas')
      canvas.width = Math.round(image.width * scale)
      canvas.height = Math.round(image.height * scale)
      canvas.getContext('2d').drawImage(image, 0, 0, canvas.width, canvas.height)
      return new Promise(function (done) {
        canvas.toBlob(function (blob) {
          done(blob && blob.size < file.size ? new File([blob], file.name.replace(/\.\w+$/, '') + '.jpg', { type: 'image/jpeg' }) : file)
        }, 'image/jpeg', 0.85)
      })
    }).catch(function () { return file })
  }

  // Each choice adds to the pictures before it, and a list shows what will be sent.
  document.querySelectorAll('input[type=file]').forEach(function (input) {
    try { new DataTransfer() } catch (e) { return } // an old browser sends its last choice as it is
    var form = input.form
    var chosen = []
    var list = document.createElement('ul')
    list.className = 'chosen'
    input.parentNode.after(list)

    function show() {
      var all = new DataTransfer()
      list.textContent = ''
      chosen.forEach(function (file) {
        all.items.add(file)
        var item = list.appendChild(document.createElement('li'))
        if (/^image\//.test(file.type)) {
          var preview = item.appendChild(document.createElement('img'))
          preview.alt = ''
          preview.onload = preview.onerror = function () { URL.revokeObjectURL(preview.src) }
          preview.src = URL.createObjectURL(file)
        }
        item.appendChild(document.createElement('span')).textContent = file.name
        var remove = item.appendChild(document.createElement('button'))
        remove.type = 'button'
        remove.textContent = input.dataset.remove
        remove.addEventListener('click', function () {
          chosen.splice(chosen.indexOf(file), 1)
          show()
        })
      })
      input.files = all.files
    }

    input.addEventListener('change', function () {
      var fresh = Array.prototype.filter.call(input.files, function (file) { return chosen.indexOf(file) < 0 })
      form.shrinking = Promise.resolve(form.shrinking).then(function () { return Promise.all(fresh.map(shrink)) }).then(function (files) {
        chosen = chosen.concat(files)
        show()
      })
    })
  })

  document.querySelectorAll('form').forEach(function (form) {
    var pressed
    form.querySelectorAll('button[name]').forEach(function (button) {
      button.addEventListener('click', function () { pressed = button })
    })
    form.addEventListener('submit', function (event) {
      var button = pressed || form.querySelector('button:not([type])')
      if (form.sending) return event.preventDefault()
      form.sending = true
      if (button) button.setAttribute('aria-busy', 'true')
      if (!form.shrinking) return
      event.preventDefault()
      if (pressed) { // A form that a script sends has no pressed button.
        var reply = form.appendChild(document.createElement('input'))
        reply.type = 'hidden'
        reply.name = pressed.name
        reply.value = pressed.value
      }
      form.shrinking.then(function () {
        form.submit()
        if (reply) reply.remove()
      })
    })
  })
  window.addEventListener('pageshow', function () { // also when somebody comes back
    document.querySelectorAll('form').forEach(function (form) { form.sending = false })
    document.querySelectorAll('[aria-busy]').forEach(function (button) { button.removeAttribute('aria-busy') })
  })

  // No required field keeps back a cry for help.
  document.querySelectorAll('input[name=danger]').forEach(function (answer) {
    answer.addEventListener('change', function () { answer.form.noValidate = answer.value === 'yes' })
  })

  var kept = document.querySelector('form[data-keep]')
  if (kept) {
    var name = 'kept-' + kept.dataset.keep
    var fields = kept.querySelectorAll('textarea, input[name=place]')
    try {
      if ('sent' in kept.dataset) sessionStorage.removeItem(name)
      var before = JSON.parse(sessionStorage.getItem(name) || '{}')
      fields.forEach(function (field) { field.value = field.value || before[field.name] || '' })
      kept.addEventListener('input', function () {
        var now = {}
        fields.forEach(function (field) { now[field.name] = field.value })
        sessionStorage.setItem(name, JSON.stringify(now))
      })
    } catch (e) { /* a browser that keeps nothing */ }
  } else if (document.querySelector('.receipt')) {
    try { sessionStorage.clear() } catch (e) { /* as above */ }
  }

  var signer = document.querySelector('form.task [name=name]')
  if (signer) {
    try {
      signer.value = signer.value || localStorage.getItem('signer') || ''
      signer.addEventListener('input', function () { localStorage.setItem('signer', signer.value) })
    } catch (e) { /* as above */ }
  }

  var locate = document.querySelector('.locate')
  if (locate && navigator.geolocation && window.isSecureContext) {
    locate.hidden = false
    locate.querySelector('button').addEventListener('click', function () {
      var said = locate.querySelector('span')
      navigator.geolocation.getCurrentPosition(function (at) {
        // A position from the mobile network alone can lie in the next village, and would look as exact as any other.
        var metres = Math.ceil(at.coords.accuracy)
        var exact = metres <= 100
        kept.elements.point.value = exact ? at.coords.longitude.toFixed(6) + ',' + at.coords.latitude.toFixed(6) : ''
        said.textContent = (exact ? said.dataset.done : said.dataset.rough).replace('#', metres)
      }, function () {
        kept.elements.point.value = ''
        said.textContent = said.dataset.failed
      }, { enableHighAccuracy: true, timeout: 20000 })
    })
  }
})()
