extends: [[spectral:oas, recommended]]
rules:
  info-contact: off # The project has no published address.
