import vue from '@vitejs/plugin-vue'
import { defineConfig } from 'vite'
import { budget } from './scripts/budget.mjs'
import { chunks } from './scripts/chunks.mjs'
import { offline } from './scripts/offline.mjs'

const page = (name: string) => new URL(`./${name}.html`, import.meta.url).pathname
// Firefox and Safari open dialogs from these versions on. Older browsers are told so by src/shared/outdated.js.
const browsers = ['chrome86', 'firefox98', 'safari15.4']

// The addresses of a box name pages without their ending.
const addresses = {
  name: 'addresses',
  configureServer(server: { middlewares: { use(f: (request: { url?: string }, response: unknown, next: () => void) => void): void } }) {
    server.middlewares.use((request, _, next) => {
      request.url = request.url?.replace(/^\/(app|wall|m|setup)(?=[/?]|$)(?!.*\.\w+$).*/, '/$1.html')
      next()
    })
  },
}

export default defineConfig({
  plugins: [addresses, vue(), offline, budget],
  define: { __VUE_PROD_DEVTOOLS__: false },
  build: {
    outDir: 'dist',
    target: ['es2020', ...browsers],
    cssTarget: browsers,
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0,
    rollupOptions: {
      input: { app: page('app'), wall: page('wall'), m: page('m'), setup: page('setup') },
      output: { codeSplitting: chunks },
    },
  },
  server: { proxy: { '/api': `http://${process.env.BOX ?? '127.0.0.1:8080'}` } },
  test: {
    environment: 'happy-dom',
    // Each file gets a new window in a shared process. That loads happy-dom once, and hides Node's own localStorage.
    pool: 'vmForks',
    maxWorkers: 2,
    testTimeout: 60_000,
    include: ['src/**/*.test.{ts,mjs}'],
    setupFiles: ['src/shared/test.setup.ts'],
    server: { deps: { inline: ['element-plus'] } },
  },
} as never)
