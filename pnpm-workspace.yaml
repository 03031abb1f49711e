packages:
  - apps/*
  - packages/*
  - e2e

catalogMode: strict

catalog:
  '@axe-core/playwright': 4.14.0
  '@codemirror/autocomplete': 6.20.4
  '@codemirror/commands': 6.11.1
  '@codemirror/lang-javascript': 6.2.5
  '@codemirror/language': 6.13.1
  '@codemirror/lint': 6.9.8
  '@codemirror/state': 6.7.6
  '@codemirror/view': 6.43.15
  '@dagrejs/dagre': 3.1.3
  '@fastify/static': 10.1.11
  '@lezer/highlight': 1.2.5
  '@playwright/test': 1.65.1
  '@types/node': ^24.0.0
  '@types/react': 19.3.0
  '@types/react-dom': 19.3.0
  '@types/ws': 8.18.2
  '@vitejs/plugin-react': 6.3.0
  '@xyflow/react': 12.12.1
  '@vitest/browser-playwright': 5.1.1
  acorn: 8.19.0
  ajv: 8.20.0
  bullmq: 6.7.12
  fast-check: 4.10.2
  fastify: 5.12.8
  ioredis: 6.2.0
  isolated-vm: 7.0.1
  knip: 6.44.2
  lmdb: 3.5.6
  lucide-react: 1.75.0
  msgpackr: 2.1.3
  murmurhash: 2.0.1
  oxc-parser: 0.159.0
  oxfmt: 0.79.0
  oxlint: 1.94.0
  oxlint-tsgolint: 7.0.2007
  pino: 10.4.0
  prom-client: 15.1.3
  playwright: 1.65.1
  react: 19.3.1
  react-aria-components: 1.22.1
  react-dom: 19.3.1
  react-resizable-panels: 4.24.0
  tinykeys: 4.0.0
  typescript: 7.0.2
  undici: 8.12.4
  vega-datasets: 3.2.1
  vite: 8.3.8
  vitest: 5.1.1
  wouter: 3.13.0
  ws: 8.23.0
  zod: 4.6.7
  zustand: 5.1.0
  birpc: ^4.2.0
  lru-cache: ^11.6.6
  '@tanstack/react-query': 5.108.9
  diff: 9.0.0
  chrono-node: 2.10.3
  cookie: 2.0.2
  strip-ansi: ^8.0.0
  '@noble/hashes': 2.5.1
  sucrase: 3.35.1
  idb-keyval: 6.3.0
  uqr: 0.1.3
  jsqr: 1.4.0

# Native parts ship prebuilt inside their packages; no install script has to run.
allowBuilds:
  isolated-vm: false
  lmdb: false
  msgpackr-extract: false
