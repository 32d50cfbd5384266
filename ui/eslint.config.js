import vue from 'eslint-plugin-vue'
import ts from 'typescript-eslint'

/** The only files that may use Element Plus. */
const wrappers = ['src/kit/{ChoiceSelect,DatePicker,TreeView}.vue', 'src/kit/element.ts']
const useTheKit = 'Use a native control with the classes of shared/base.css, or a component of the kit.'
const elementPlus = { regex: '^@?element-plus', message: useTheKit }
const features = { regex: '^(\\.\\./)+features/', message: 'The shell imports no feature; give the page a slot (kit/slots.ts).' }

/** Forbids imports whose path fits a pattern, both static and dynamic ones. For a file, the last call that names it counts. */
const forbid = (files, patterns) => ({
  files,
  ignores: ['**/*.test.ts'],
  rules: {
    'no-restricted-imports': ['error', { patterns }],
    'no-restricted-syntax': ['error', ...patterns.map(({ regex, message }) => (
      { selector: `ImportExpression > Literal[value=/${regex.replaceAll('/', '\\x2f')}/]`, message }))],
  },
})

export default ts.config(
  ...ts.configs.recommended,
  ...vue.configs['flat/recommended'],
  { files: ['**/*.vue'], languageOptions: { parserOptions: { parser: ts.parser } } },
  {
    rules: {
      'vue/multi-word-component-names': 'error',
      'vue/no-v-html': 'error',
      'vue/no-restricted-syntax': ['error', { selector: 'VElement[rawName=/^(el-|El[A-Z])/]', message: useTheKit }],
      // One that was not imported is drawn as nothing, without a word.
      'vue/no-undef-components': ['error', { ignorePatterns: ['^Router'] }],
      'vue/no-unused-refs': 'error',
      'vue/no-unused-properties': 'error',
      'vue/no-unused-emit-declarations': 'error',
      'vue/no-useless-v-bind': 'error',
      'vue/html-button-has-type': 'error',
      'vue/no-template-target-blank': ['error', { allowReferrer: true }],
      // What is short stays on one line.
      'vue/max-attributes-per-line': 'off',
      'vue/singleline-html-element-content-newline': 'off',
    },
  },
  forbid(['src/**'], [elementPlus]),
  forbid(['src/features/**'], [
    elementPlus,
    { regex: '^\\.\\./[^.]', message: 'Features know nothing of one another; what two need stands in shared.' },
    { regex: '^(\\.\\./)+(console|phone)/', message: 'A feature imports neither console nor phone; it fills their slots.' },
  ]),
  forbid(['src/{console,phone,kit,forms,list,inbox,shared}/**'], [elementPlus, features]),
  forbid(wrappers, [features]),
  { files: wrappers, rules: { 'vue/no-restricted-syntax': 'off' } },
  {
    files: ['e2e/**'],
    ignores: ['e2e/{launch,contexts}.mjs', 'e2e/{bench,clicks,frames,heap,latency,phone,screen,still}.mjs'], // The latter are benchmarks.
    rules: {
      'no-restricted-imports': ['error', ...['playwright-core', './launch.mjs', './screen.mjs'].map((name) => (
        { name, message: 'A walk opens its pages through contexts.mjs, which watches them.' }))],
      'no-restricted-properties': ['error', { property: 'waitForTimeout', message: 'Wait with `settled` or `until` (kit.mjs).' }],
    },
  },
  {
    files: ['src/phone/worker.js', 'src/**/*.worker.ts'],
    rules: { 'no-restricted-globals': ['error', { name: 'Date', message: 'A worker has the clock of the PC, not that of the box.' }] },
  },
  { ignores: ['dist', 'src/shared/schema.d.ts'] },
)
