// The import table: which folder may import what. Everything not written here is forbidden.
//
// A zone is a folder with one row of the table. `own` lists the folders of the same package that it may
// reach; `outside` the specifiers of other packages, of npm packages, and `node:` for the Node API.
import { posix } from 'node:path';

export interface Zone {
  readonly name: string;
  /** The folder, or the files, that the row is about. */
  readonly pattern: RegExp;
  /** Files of the repository that it may import besides those that match `pattern`. */
  readonly own: readonly RegExp[];
  /** Exact specifiers, or a prefix when the entry ends in `:` or `/`. */
  readonly outside: readonly string[];
}

/** One zone for each folder of a package, lowest first: a folder imports only those before it. */
function layersOf(
  name: string,
  folders: readonly string[],
  outside: readonly string[],
): readonly Zone[] {
  const patternOf = (layer: string) => new RegExp(`^packages/${name}/src/${layer}(?:/|$)`, 'u');
  return [...folders, 'index.ts'].map((layer, index) => ({
    name: `${name} ${layer}`,
    pattern: patternOf(layer),
    own: folders.slice(0, index).map(patternOf),
    outside,
  }));
}

const coreZones = layersOf(
  'core',
  ['base', 'collections', 'text', 'clock', 'lattice', 'dag', 'session'],
  [],
);
const contractZones = layersOf(
  'contract',
  ['values', 'events', 'views', 'http', 'class', 'live', 'step', 'notation', 'lab'],
  ['@stormglass/core', 'zod'],
);

/** Checkers read recorded histories and have not seen what made them. */
const checkerZone: Zone = {
  name: 'checker',
  pattern: /^packages\/checker\/src\/(?!commands\/)/u,
  own: [],
  outside: [],
};

/** The command decodes its input file with core, as all commands do. The checks never import core. */
const checkerCommandsZone: Zone = {
  name: 'checker commands',
  pattern: /^packages\/checker\/src\/commands\//u,
  own: [checkerZone.pattern],
  outside: ['@stormglass/core', 'node:'],
};

const roles = ['storage', 'cache', 'executor', 'scheduler', 'gateway', 'membership'] as const;
const ports = /^packages\/runtime\/src\/ports\//u;
const limits = /^packages\/runtime\/src\/limits\.ts$/u;
const turns = /^packages\/runtime\/src\/turns\//u;
const messaging = /^packages\/runtime\/src\/messaging\//u;
const protocol = /^packages\/runtime\/src\/protocol\//u;
const idempotency = /^packages\/runtime\/src\/idempotency\//u;
const policy = /^packages\/runtime\/src\/policy\//u;
const encoding = /^packages\/runtime\/src\/encoding\//u;
const link = /^packages\/runtime\/src\/link\//u;
const records = /^packages\/runtime\/src\/storage\/records\//u;
const storageVersion = /^packages\/runtime\/src\/storage\/records\/storage-version\.ts$/u;
const anyRole = new RegExp(`^packages/runtime/src/(?:${roles.join('|')})/`, 'u');
const cluster = /^packages\/runtime\/src\/cluster\//u;
const memory = /^packages\/runtime\/src\/memory\//u;
/** Packages of pure functions: no input or output, the same in every host. */
const purePackages = ['acorn', 'murmurhash'];

const roleZones: readonly Zone[] = roles.map((role) => ({
  name: `runtime ${role}`,
  pattern: new RegExp(`^packages/runtime/src/${role}/`, 'u'),
  own: [
    protocol,
    ports,
    limits,
    turns,
    messaging,
    ...(role === 'gateway' || role === 'storage' ? [idempotency] : []),
    ...(role === 'storage' || role === 'cache' ? [encoding] : []),
    ...(role === 'storage' ? [policy] : []),
    ...(role === 'membership' ? [storageVersion] : []),
  ],
  outside: [
    '@stormglass/core',
    '@stormglass/contract',
    ...purePackages,
    ...(role === 'membership' ? ['zod'] : []),
  ],
}));

/** The scheduler's parts, lowest first. Each may import those before it, and what any role may. */
const schedulerZones: readonly Zone[] = layersOf(
  'runtime',
  ['registry', 'state', 'workers', 'queue', 'placement', 'commit', 'life-cycle'].map(
    (part) => `scheduler/${part}`,
  ),
  ['@stormglass/core', '@stormglass/contract'],
)
  .slice(0, -1)
  .map((zone) => ({
    ...zone,
    own: [...zone.own, protocol, ports, limits, turns, messaging, records, idempotency],
  }));

/** A storage node's parts, lowest first. Each may import those before it, and what the role may. */
const storageZones: readonly Zone[] = layersOf(
  'runtime',
  [
    'journal',
    'values',
    'caches',
    'admission',
    'outbox',
    'replicas',
    'commits',
    'writes',
    'reads',
    'terms',
  ].map((part) => `storage/${part}`),
  ['@stormglass/core', '@stormglass/contract', ...purePackages],
)
  .slice(0, -1)
  .map((zone) => ({
    ...zone,
    own: [
      ...zone.own,
      /^packages\/runtime\/src\/storage\/hash-ring\.ts$/u,
      protocol,
      ports,
      limits,
      turns,
      messaging,
      records,
      idempotency,
      encoding,
      policy,
    ],
  }));

const runtimeZones: readonly Zone[] = [
  {
    name: 'runtime ports',
    pattern: ports,
    own: [protocol],
    outside: ['@stormglass/core', '@stormglass/contract'],
  },
  {
    name: 'runtime limits',
    pattern: limits,
    own: [protocol],
    outside: ['@stormglass/core', '@stormglass/contract'],
  },
  {
    name: 'runtime turns',
    pattern: turns,
    own: [protocol, ports, limits],
    outside: ['@stormglass/core', '@stormglass/contract'],
  },
  {
    name: 'runtime protocol',
    pattern: protocol,
    own: [encoding],
    outside: ['@stormglass/core', '@stormglass/contract', 'zod'],
  },
  {
    name: 'runtime idempotency',
    pattern: idempotency,
    own: [protocol, ports, limits],
    outside: ['@stormglass/core'],
  },
  { name: 'runtime policy', pattern: policy, own: [], outside: [] },
  { name: 'runtime encoding', pattern: encoding, own: [], outside: ['@stormglass/core'] },
  {
    name: 'runtime link',
    pattern: link,
    own: [protocol, encoding, limits, turns],
    outside: ['@stormglass/core'],
  },
  // Neither messages nor the public contract: a change there must not change what is on disk.
  {
    name: 'runtime records',
    pattern: records,
    own: [
      encoding,
      /^packages\/runtime\/src\/(?:ports\/(?:codec|store)|protocol\/values\/given)\.ts$/u,
    ],
    outside: ['@stormglass/core', 'zod'],
  },
  ...schedulerZones,
  ...storageZones,
  ...roleZones,
  {
    name: 'runtime cluster',
    pattern: cluster,
    own: [protocol, ports, limits, anyRole],
    outside: ['@stormglass/core', '@stormglass/contract', ...purePackages],
  },
  {
    name: 'runtime memory',
    pattern: memory,
    own: [protocol, ports, limits, anyRole],
    outside: ['@stormglass/core', '@stormglass/contract'],
  },
  {
    name: 'runtime messaging',
    pattern: messaging,
    own: [protocol, ports, limits],
    outside: ['@stormglass/core', '@stormglass/contract', 'murmurhash'],
  },
  {
    name: 'runtime index',
    pattern: /^packages\/runtime\/src\/index\.ts$/u,
    own: [
      protocol,
      ports,
      limits,
      turns,
      messaging,
      link,
      idempotency,
      policy,
      anyRole,
      cluster,
      memory,
    ],
    outside: [],
  },
];

const controlZones = layersOf(
  'control',
  [
    'protocol',
    'ports',
    'service',
    'tables',
    'log',
    'catalog',
    'runs',
    'responses',
    'directory',
    'effects',
    'triggers',
    'batches',
    'scaling',
    'spaces',
  ],
  [
    '@stormglass/core',
    '@stormglass/contract',
    '@stormglass/runtime',
    '@noble/hashes/',
    'croner',
    'lru-cache',
    'zod',
  ],
);

const serverPackages = [
  'fastify',
  '@fastify/',
  '@opentelemetry/',
  'ws',
  'zod',
  'pino',
  'prom-client',
  'msgpackr',
  'cookie',
  '@remix-run/multipart-parser',
  'lru-cache',
];
const studioPackages = [
  'react',
  'react/',
  'react-dom',
  'react-dom/',
  '@xyflow/react',
  '@xyflow/react/',
  'zustand',
  'zustand/',
  'wouter',
  'wouter/',
  'lucide-react',
  '@codemirror/',
  '@lezer/',
  '@dagrejs/dagre',
  'react-aria-components',
  'react-resizable-panels',
  'strip-ansi',
  'tinykeys',
  'tinyqueue',
  'uqr',
  'idb-keyval',
  '@tanstack/react-query',
  'chrono-node/',
  'diff',
  'zod',
];

const simulatorZone: Zone = {
  name: 'simulator',
  pattern: /^packages\/simulator\/src\//u,
  own: [],
  outside: [
    '@stormglass/checker',
    '@stormglass/control',
    '@stormglass/control/peer-calls',
    '@stormglass/core',
    '@stormglass/contract',
    '@stormglass/contract/notation',
    '@stormglass/runtime',
    ...purePackages,
  ],
};

/** Each folder of the simulator with the folders that it may import, lowest first. */
const simulatorFolders: Readonly<Record<string, readonly string[]>> = {
  history: [],
  world: ['history'],
  schedule: ['world'],
  workload: ['world', 'schedule'],
  trace: ['world', 'history', 'schedule'],
  cluster: ['world', 'schedule', 'trace'],
  machines: ['world', 'history', 'schedule', 'trace', 'cluster'],
  checks: ['world', 'history', 'schedule', 'workload'],
  shrink: ['world', 'schedule', 'checks'],
  run: ['world', 'history', 'schedule', 'workload', 'trace', 'cluster', 'machines', 'checks'],
  defects: ['world', 'history', 'schedule', 'workload', 'cluster', 'checks', 'shrink', 'run'],
  scripted: ['world', 'schedule', 'cluster'],
  scenarios: ['scripted', 'world', 'history', 'schedule', 'workload', 'cluster', 'checks', 'run'],
};

const simulatorFolder = (name: string): RegExp =>
  new RegExp(`^packages/simulator/src/${name}/`, 'u');

const simulatorFolderZones: readonly Zone[] = Object.entries(simulatorFolders).map(
  ([name, lower]) => ({
    name: `simulator ${name}`,
    pattern: simulatorFolder(name),
    own: lower.map(simulatorFolder),
    outside: simulatorZone.outside,
  }),
);

const simulatorCommandsZone: Zone = {
  name: 'simulator commands',
  pattern: /^packages\/simulator\/src\/commands\//u,
  own: [simulatorZone.pattern],
  outside: [...simulatorZone.outside, '@stormglass/contract/lab', 'node:'],
};

const labPackages = [
  '@stormglass/core',
  '@stormglass/contract',
  '@stormglass/contract/lab',
  '@stormglass/runtime',
  '@stormglass/simulator',
];

const labZones: readonly Zone[] = [
  ...layersOf('lab', ['play', 'rules', 'search'], labPackages),
  {
    name: 'lab commands',
    pattern: /^packages\/lab\/src\/commands\//u,
    own: [/^packages\/lab\/src\//u],
    outside: [
      ...labPackages,
      '@stormglass/functions',
      '@stormglass/functions/page',
      'node:',
      'vite',
    ],
  },
];

const lessonsZones: readonly Zone[] = [
  // The package's first entry loads no simulator, so that a page can show a lesson before it plays it.
  ...layersOf(
    'lessons',
    ['story', 'format', 'solution', 'pack'],
    ['@stormglass/core', '@stormglass/contract/notation', '@noble/hashes/'],
  ),
  {
    // An entry of its own, because the parsers are too large for a phone.
    name: 'lessons reader',
    pattern: /^packages\/lessons\/src\/read(?:\/|\.ts$)/u,
    own: [/^packages\/lessons\/src\/(?:format|read)\//u],
    outside: ['@stormglass/core', '@stormglass/contract/notation', 'markdown-it', 'yaml'],
  },
  {
    name: 'lessons commands',
    pattern: /^packages\/lessons\/src\/commands\//u,
    own: [/^packages\/lessons\/src\//u],
    outside: ['@stormglass/core', '@stormglass/functions/source', 'node:'],
  },
  {
    // A lesson's page loads this on demand, so it takes no simulator along.
    name: 'lessons lab',
    pattern: /^packages\/lessons\/src\/lab\//u,
    own: [/^packages\/lessons\/src\/format\//u],
    outside: ['@stormglass/core', '@stormglass/contract/lab', '@stormglass/contract/notation'],
  },
  {
    name: 'lessons engine',
    pattern: /^packages\/lessons\/src\/(?!commands\/)/u,
    own: [],
    outside: [
      '@stormglass/core',
      '@stormglass/contract',
      '@stormglass/simulator',
      '@stormglass/simulator/',
    ],
  },
];

const domainPackages = ['@stormglass/core', '@stormglass/contract', '@stormglass/runtime'];
const functionsFolders = (names: string): RegExp =>
  new RegExp(`^packages/functions/src/javascript/(?:${names})/`, 'u');
const bridge = /^packages\/functions\/src\/javascript\/bridge\//u;

/** The rows up to `page` may not use Node, so that a page can run functions with them. */
const functionsZones: readonly Zone[] = [
  // For types only: an isolate loads nothing but the bridge's own files.
  { name: 'functions bridge', pattern: bridge, own: [], outside: ['@stormglass/core'] },
  {
    name: 'functions calls',
    pattern: /^packages\/functions\/src\/javascript\/calls\//u,
    own: [bridge],
    outside: [...domainPackages, '@jridgewell/sourcemap-codec'],
  },
  {
    name: 'functions source',
    pattern: /^packages\/functions\/src\/javascript\/source\//u,
    own: [],
    outside: [...domainPackages, 'acorn', 'eslint-scope'],
  },
  {
    name: 'functions page',
    pattern: /^packages\/functions\/src\/javascript\/page\//u,
    own: [/^packages\/functions\/src\/javascript\/(?:bridge|calls|source)\//u],
    outside: [
      ...domainPackages,
      'acorn',
      'eslint-scope',
      'fastest-levenshtein',
      'sucrase/',
      '@noble/hashes/',
    ],
  },
  {
    name: 'functions warnings',
    pattern: functionsFolders('warnings'),
    own: [functionsFolders('calls|source')],
    outside: [...domainPackages, 'acorn'],
  },
  {
    name: 'functions repair',
    pattern: /^packages\/functions\/src\/javascript\/repair\//u,
    own: [/^packages\/functions\/src\/javascript\/(?:page|source)\//u],
    outside: [...domainPackages, 'acorn'],
  },
  {
    name: 'functions testing',
    pattern: /^packages\/functions\/src\/javascript\/testing\//u,
    own: [
      functionsFolders('bridge|calls|source|host|page|node-modules'),
      /^packages\/functions\/src\/pool\//u,
    ],
    outside: [...domainPackages, 'node:', 'sucrase/'],
  },
  {
    // This code is bundled into artifacts, and runs in isolates.
    name: 'functions stand-ins and adapters',
    pattern: functionsFolders('node-modules|platforms'),
    own: [
      functionsFolders('host'),
      /^packages\/functions\/node_modules\/@google-cloud\/functions-framework\//u,
    ],
    outside: [
      '@stormglass/core',
      'node:',
      '@remix-run/multipart-parser',
      'cloudevents',
      'express',
      'qs',
      '@noble/hashes/',
      'buffer/',
      'readable-stream',
      'string_decoder/',
      'unenv/',
      'util/',
    ],
  },
  {
    name: 'functions building',
    pattern: functionsFolders('build|builder|packages'),
    own: [functionsFolders('host')],
    outside: [
      ...domainPackages,
      'node:',
      '@jridgewell/sourcemap-codec',
      'lru-cache',
      'rolldown',
      'rolldown/',
      'semver/',
    ],
  },
  {
    name: 'functions load check',
    pattern: /^packages\/functions\/src\/load-main\.ts$/u,
    own: [/^packages\/functions\/src\//u],
    outside: [...domainPackages, 'node:'],
  },
  {
    name: 'functions host',
    pattern: /^packages\/functions\/src\//u,
    own: [],
    outside: [...domainPackages, 'node:', 'isolated-vm'],
  },
];

const nodeBase = /^packages\/node\/src\/(?!index)[^/]+\.ts$/u;
const links = /^packages\/node\/src\/links\//u;
const processes = /^packages\/node\/src\/processes\//u;
const stores = /^packages\/node\/src\/stores\//u;
const nodePackages = [
  ...domainPackages,
  '@stormglass/control/peer-calls',
  '@stormglass/control/peers',
  'node:',
  'msgpackr',
];

const nodeZones: readonly Zone[] = [
  { name: 'node base', pattern: nodeBase, own: [], outside: nodePackages },
  { name: 'node links', pattern: links, own: [nodeBase], outside: nodePackages },
  {
    name: 'node processes',
    pattern: processes,
    own: [nodeBase, links],
    outside: [...nodePackages, 'koffi'],
  },
  {
    name: 'node python',
    pattern: /^packages\/node\/src\/python\//u,
    own: [nodeBase, processes],
    outside: nodePackages,
  },
  {
    name: 'node stores',
    pattern: stores,
    own: [nodeBase],
    outside: [...nodePackages, 'lmdb', 'pg'],
  },
  {
    name: 'node index',
    pattern: /^packages\/node\/src\/(?:index\.ts$|testkit\/)/u,
    own: [nodeBase, links, processes, stores],
    outside: domainPackages,
  },
];

const historyZones = layersOf(
  'history',
  ['store', 'traces', 'marks', 'keys', 'search', 'traffic', 'service', 'live'],
  [
    ...domainPackages,
    '@stormglass/control',
    '@stormglass/node',
    '@stormglass/node/files',
    '@stormglass/runtime/limits',
    'node:',
    'birpc',
    'lru-cache',
    'zod',
  ],
);

const outboundZones = layersOf(
  'outbound',
  ['base', 'secrets', 'network', 'service', 'offline.ts'],
  [...domainPackages, '@stormglass/control', '@stormglass/node', 'node:', 'ipaddr.js', 'undici'],
);

const clientZone: Zone = {
  name: 'client',
  pattern: /^packages\/client\/src\//u,
  own: [],
  outside: ['@stormglass/contract', '@stormglass/core'],
};

/** The studio's folders that know no screen and no document. They import no other folder. */
const studioBase = ['design', 'storage', 'ui', 'text', 'address', 'clock-glyph', 'diff', 'backend'];

/**
 * The other folders, each with those it may import besides the base. A row names only rows above it, so
 * there is no circle. Canvas, inspector and run share their state through `document` and `backend`.
 */
const studioFolders: Readonly<Record<string, readonly string[]>> = {
  document: [],
  graph: [],
  class: [],
  bar: [],
  join: ['bar', 'class'],
  saving: ['document'],
  library: ['document', 'saving'],
  'run/waits': [],
  'run/marks': ['document', 'run/waits'],
  'run/trace': ['document', 'run/marks'],
  'run/result': ['document', 'run/marks', 'run/waits'],
  'run/form': ['document', 'run/result'],
  'run/again': ['document', 'run/form'],
  bundles: ['document', 'run/form'],
  spaces: ['class', 'document', 'run/form'],
  traffic: ['document', 'run/form'],
  page: ['bar', 'class', 'spaces', 'traffic'],
  canvas: ['document', 'graph', 'library', 'run/marks', 'run/waits', 'bundles'],
  step: ['class', 'graph', 'page', 'run/marks', 'run/trace', 'canvas'],
  inspector: ['document', 'run/marks', 'run/waits', 'step'],
  objective: [],
  editor: ['document', 'saving', 'library', 'canvas', 'bundles', 'objective'],
  inputs: ['document', 'run/form', 'editor'],
  workbench: ['document', 'run/marks', 'run/form', 'run/again', 'saving', 'editor', 'inputs'],
  cluster: ['run/result'],
  triggers: ['document', 'graph', 'page', 'run/form', 'run/result', 'canvas'],
  'flow-forms': ['document', 'canvas', 'run/form'],
  workspace: [
    'workbench',
    'inputs',
    'run/again',
    'run/form',
    'run/marks',
    'flow-forms',
    'triggers',
    'document',
    'library',
    'run/trace',
    'run/result',
    'canvas',
    'inspector',
    'editor',
    'objective',
  ],
  dashboard: ['page', 'traffic'],
  keys: ['page', 'saving', 'run/marks', 'cluster', 'dashboard'],
  nodes: ['page', 'cluster', 'dashboard'],
  scaling: ['page', 'dashboard', 'objective'],
  runs: ['page', 'run/again', 'run/marks', 'run/waits'],
  why: ['page', 'step', 'lab'],
  worker: ['page', 'cluster'],
  settings: ['page'],
  live: [
    'bar',
    'document',
    'graph',
    'page',
    'run/form',
    'run/marks',
    'saving',
    'canvas',
    'traffic',
  ],
  health: ['document', 'page', 'triggers'],
  manual: ['page'],
  versions: ['document', 'graph', 'page', 'saving', 'canvas'],
  lab: [
    'bar',
    'backend/simulator',
    'class',
    'document',
    'graph',
    'page',
    'run/marks',
    'run/form',
    'canvas',
    'editor',
    'step',
  ],
  function: ['document', 'page', 'saving', 'library', 'editor', 'workbench', 'runs', 'health'],
  past: [
    'why',
    'run/again',
    'run/marks',
    'run/trace',
    'run/waits',
    'document',
    'page',
    'run/result',
    'run/form',
    'canvas',
    'inspector',
    'editor',
    'workspace',
    'runs',
    'versions',
  ],
};

/** The studio's wings, lowest first, with their folders. `app` joins them into screens. */
const studioWings: Readonly<Record<string, readonly string[]>> = {
  base: [
    'design',
    'storage',
    'ui',
    'text',
    'address',
    'clock-glyph',
    'diff',
    'backend',
    'graph',
    'bar',
    'document',
    'run',
    'class',
    'spaces',
    'traffic',
    'page',
  ],
  author: [
    'saving',
    'library',
    'bundles',
    'canvas',
    'objective',
    'editor',
    'inputs',
    'workbench',
    'triggers',
    'flow-forms',
    'versions',
  ],
  inspect: ['step', 'inspector', 'runs', 'live', 'health'],
  operate: ['cluster', 'dashboard', 'keys', 'nodes', 'scaling', 'worker', 'settings'],
  teach: ['lab', 'why', 'learn', 'join', 'manual'],
  app: ['workspace', 'past', 'function'],
};

function studioPath(folder: string): string {
  const [top = folder] = folder.split('/');
  const wing = Object.keys(studioWings).find((name) => studioWings[name]?.includes(top));
  return wing === undefined ? folder : `${wing}/${folder}`;
}

/** `backend` stands for the interface only, without the implementations in its subfolders. */
const studioPattern = (folder: string) =>
  new RegExp(`^apps/studio/src/${studioPath(folder)}/${folder === 'backend' ? '[^/]+$' : ''}`, 'u');

const studioZone = (folder: string, imports: readonly string[]): Zone => ({
  name: `studio ${folder}`,
  pattern: studioPattern(folder),
  own: imports.map(studioPattern),
  outside: [
    '@stormglass/core',
    '@stormglass/contract',
    '@stormglass/contract/lab',
    '@stormglass/client',
    ...studioPackages,
    ...(folder === 'learn'
      ? ['@stormglass/lessons', '@stormglass/lessons/engine', '@stormglass/lessons/lab', 'preact']
      : []),
    ...(folder === 'learn' ? ['@oddbird/popover-polyfill'] : []),
    ...(folder === 'editor' ? ['@stormglass/functions/check', '@stormglass/functions/python'] : []),
    ...(folder === 'live' ? ['@stormglass/functions/repair'] : []),
    ...(folder === 'manual'
      ? ['markdown-it', 'minisearch', 'minisearch/SearchableMap', 'stemmer']
      : []),
    ...(folder === 'why' ? ['@stormglass/lab/recorded'] : []),
    ...(folder === 'lab' ? ['virtual:lab-example/'] : []),
  ],
});

const studioZones: readonly Zone[] = [
  ...studioBase.map((folder) => studioZone(folder, [])),
  ...Object.entries(studioFolders).map(([folder, imports]) =>
    studioZone(folder, [...studioBase, ...imports]),
  ),
  studioZone('learn', [...studioBase, 'bar', 'class', 'graph', 'lab/link', 'run/marks']),
  studioZone('backend/server', ['backend']),
  {
    ...studioZone('backend/simulator/frame', ['backend/simulator']),
    outside: [
      '@stormglass/core',
      '@stormglass/contract/lab',
      '@stormglass/functions/page',
      '@stormglass/lab',
    ],
  },
  {
    ...studioZone('backend/simulator', ['address', 'backend']),
    pattern: /^apps\/studio\/src\/base\/backend\/simulator\/[^/]+$/u,
    outside: ['@stormglass/core', '@stormglass/contract/lab', 'zod'],
  },
  studioZone('backend/testkit', ['backend']),
  studioZone('app', [...studioBase, ...Object.keys(studioFolders)]),
  {
    ...studioZone('main', [...studioBase, 'app', 'lab', 'backend/server']),
    pattern: /^apps\/studio\/src\/(?:lab-)?main\.tsx$/u,
  },
];

const serverZone: Zone = {
  name: 'server',
  pattern: /^apps\/server\/src\//u,
  own: [],
  outside: [
    '@stormglass/core',
    '@stormglass/contract',
    '@stormglass/runtime',
    '@stormglass/runtime/limits',
    '@stormglass/control',
    '@stormglass/node',
    '@stormglass/node/files',
    '@stormglass/node/thread',
    '@stormglass/contract/lab',
    '@stormglass/functions',
    '@stormglass/functions/builder',
    '@stormglass/functions/python-draft',
    '@stormglass/node/python',
    '@stormglass/functions/packages',
    '@stormglass/functions/repair',
    '@stormglass/functions/source',
    '@stormglass/history',
    '@stormglass/outbound',
    '@stormglass/lessons',
    '@stormglass/lessons/',
    'node:',
    ...serverPackages,
  ],
};

/** Each folder may import those before it. Inside one, only the rule against circles applies. */
const serverFolderZones: readonly Zone[] = [
  'config',
  'data',
  'http',
  'adapters',
  'class',
  'spaces',
  'api',
  'startup',
  'commands',
].map((folder, index, folders) => ({
  name: `server ${folder}`,
  pattern: new RegExp(`^apps/server/src/${folder}/`, 'u'),
  own: folders.slice(0, index).map((lower) => new RegExp(`^apps/server/src/${lower}/`, 'u')),
  outside: serverZone.outside,
}));

/** The test kit is a server in memory, with the command's reader of folders. Nothing imports it. */
const testKitZone: Zone = {
  name: 'test kit',
  pattern: /^apps\/server\/src\/testing\//u,
  own: [/^apps\/server\/src\/(?:http|adapters|api)\//u, /^apps\/cli\/src\/(?:base|folder)\//u],
  outside: [
    ...serverZone.outside,
    '@stormglass/functions/python',
    '@stormglass/functions/python-testing',
    '@stormglass/functions/testing',
    '@stormglass/node/link-transport',
    '@stormglass/node/system-ports',
    '@stormglass/outbound/offline',
    '@stormglass/simulator/control-ports',
    'core-js/',
  ],
};

const findPostgres = /^tools\/launch\/find-postgres\.mjs$/u;
const findPython = /^tools\/test\/python\.mjs$/u;

/** The command line runs before anything is installed. Each folder may import those before it. */
const cliZones: readonly Zone[] = [
  ...['base', 'folder', 'commands'].map((folder, index, folders) => ({
    name: `cli ${folder}`,
    pattern: new RegExp(`^apps/cli/src/${folder}/`, 'u'),
    own: folders.slice(0, index).map((lower) => new RegExp(`^apps/cli/src/${lower}/`, 'u')),
    outside: ['node:'],
  })),
  {
    name: 'template of init, and tests of its kit',
    pattern: /^apps\/cli\/(?:template|kit-tests)\//u,
    own: [],
    outside: ['node:', 'stormglass/testing'],
  },
];

const appZones: readonly Zone[] = [
  ...cliZones,
  ...serverFolderZones,
  testKitZone,
  serverZone,
  ...studioZones,
  {
    name: 'builds',
    pattern: /^apps\/(?:server|studio)\/[^/]+\.config\.ts$/u,
    own: [/^packages\/node\/src\/processes\/worker-flags\.ts$/u],
    outside: ['vite', '@vitejs/plugin-react', '@gfx/zopfli', 'node:'],
  },
  {
    name: 'e2e',
    pattern: /^e2e\//u,
    own: [
      /^tools\/test\/browsers\.mjs$/u,
      /^tools\/launch\/toolchain\.mjs$/u,
      findPostgres,
      findPython,
      /^tools\/bench\/harness\/(?:api-steps|child-server|process-tree)\.ts$/u,
      /^packages\/node\/src\/(?:free-port|stores\/local-postgres)\.ts$/u,
    ],
    outside: [
      '@stormglass/checker',
      '@stormglass/client',
      '@stormglass/core',
      '@stormglass/contract',
      'node:',
      '@aws-sdk/client-lambda',
      '@playwright/test',
      'axe-core',
      'ajv/',
      'jsqr',
      'puppeteer-core',
    ],
  },
];

const benchPackages = [
  ...domainPackages,
  '@stormglass/client',
  '@stormglass/node',
  '@stormglass/simulator',
  '@stormglass/simulator/',
  'node:',
  'bullmq',
  'fastify',
  'ioredis',
  'lmdb',
  'memcache',
  'murmurhash',
  'undici',
  'vega',
  'vega-lite',
];

/** Each part of the benches may import those before it. */
const benchZones: readonly Zone[] = [
  'harness/',
  'contestants/',
  'report/',
  'measurements/',
  'evaluations/',
  'performance/',
  'main.ts',
].map((part, index, parts) => ({
  name: `bench ${part}`,
  pattern: new RegExp(`^tools/bench/${part}`, 'u'),
  own: [
    ...parts.slice(0, index).map((lower) => new RegExp(`^tools/bench/${lower}`, 'u')),
    /^tools\/launch\//u,
    // The package's entry would load its native parts into every contestant.
    /^packages\/node\/src\/(?:free-port|processes\/v8-tuning|stores\/local-postgres)\.ts$/u,
  ],
  outside: benchPackages,
}));

const toolZones: readonly Zone[] = [
  ...benchZones,
  {
    name: 'launcher (runs before anything is installed)',
    pattern: /^tools\/launch\//u,
    own: [/^apps\/cli\/src\/commands\/(?:command-call|run-command)\.mjs$/u],
    outside: ['node:'],
  },
  {
    name: 'test runner (runs before anything is installed)',
    pattern: /^tools\/test\/[^/]+\.mjs$/u,
    own: [/^tools\/launch\//u],
    outside: ['node:'],
  },
  {
    name: 'set-up of tests',
    pattern: /^tools\/test\//u,
    own: [/^tools\/test\/stages\.mjs$/u],
    outside: ['node:', 'vitest', 'fast-check'],
  },
  {
    name: 'npm run simulate',
    pattern: /^tools\/simulate\//u,
    own: [
      /^packages\/(?:simulator|lab)\/src\/commands\//u,
      /^packages\/core\/src\/index\.ts$/u,
      /^tools\/bench\/evaluations\/simulated\/policies\//u,
    ],
    outside: ['node:'],
  },
  {
    name: 'tools',
    pattern: /^tools\/(?!launch\/)/u,
    own: [/^tools\//u],
    outside: ['node:', '@astral-sh/ruff-wasm-nodejs', 'oxc-parser', 'vite'],
  },
  {
    name: 'examples',
    pattern: /^examples\//u,
    own: [],
    outside: ['zod', 'node:', 'stormglass/testing'],
  },
  {
    name: 'root configuration',
    pattern: /^[^/]+\.config\.ts$/u,
    own: [/^tools\/test\//u],
    outside: ['vitest/config', '@vitest/browser-playwright', 'oxlint', 'knip', 'node:'],
  },
];

/** More specific rows stand first. */
const zones: readonly Zone[] = [
  ...coreZones,
  checkerZone,
  checkerCommandsZone,
  ...runtimeZones,
  ...controlZones,
  simulatorCommandsZone,
  ...simulatorFolderZones,
  simulatorZone,
  ...labZones,
  ...lessonsZones,
  ...functionsZones,
  ...nodeZones,
  ...historyZones,
  ...outboundZones,
  ...contractZones,
  clientZone,
  ...appZones,
  ...toolZones,
];

const testTools = ['vitest', 'vitest/node', 'fast-check'];
const testkits = [
  '@stormglass/core/testkit',
  '@stormglass/history/testkit',
  '@stormglass/outbound/testkit',
  '@stormglass/runtime/testkit',
  '@stormglass/runtime/fingerprint',
];

/** A test may use what its folder may, test tools, and everything its own package is made of. */
function testZone(path: string): Zone | undefined {
  const folder = zones.find((zone) => zone.pattern.test(path));
  const owner = /^(?:packages\/\w+|apps\/(?:cli|server|studio)|e2e|tools)\//u.exec(path);
  if (owner === null) return undefined;
  const isChecker = owner[0] === 'packages/checker/';
  const isRuntime = owner[0] === 'packages/runtime/';
  return {
    name: `tests of ${owner[0]}`,
    pattern: new RegExp(`^${owner[0]}`, 'u'),
    own: [
      findPostgres,
      findPython,
      ...(owner[0] === 'tools/' ? [/^packages\/\w+\/src\/testkit\//u] : []),
    ],
    outside: [
      ...testTools,
      ...(isChecker ? [] : testkits),
      ...(folder?.outside ?? []),
      ...(owner[0] === 'packages/core/' ? [] : ['node:']),
      ...(isRuntime
        ? ['msgpackr', 'zod', '@stormglass/core', '@stormglass/contract', ...purePackages]
        : []),
      ...(owner[0] === 'packages/lab/'
        ? [...labPackages, '@stormglass/functions/page', '@stormglass/simulator/script']
        : []),
      ...(owner[0] === 'packages/lessons/'
        ? [
            '@stormglass/contract/lab',
            '@stormglass/functions/page',
            '@stormglass/functions/source',
            '@stormglass/lab',
          ]
        : []),
      ...(owner[0] === 'packages/control/' ? ['@stormglass/runtime'] : []),
      ...(owner[0] === 'packages/node/' ? ['@stormglass/functions'] : []),
      ...(owner[0] === 'packages/history/' ? [...domainPackages, '@stormglass/control'] : []),
      ...(owner[0] === 'apps/studio/' ? ['@stormglass/lessons/read'] : []),
      ...(owner[0] === 'apps/cli/' ? ['vite'] : []),
      ...(owner[0] === 'tools/' ? ['yaml', 'vite'] : []),
    ],
  };
}

function isTestPath(path: string): boolean {
  return /\.test\.tsx?$/u.test(path) || path.includes('/testkit/');
}

function allows(zone: Zone, path: string, specifier: string): boolean {
  if (specifier.startsWith('.')) {
    const target = posix
      .normalize(posix.join(posix.dirname(path), specifier))
      .replace(/\?.*$/u, '');
    return [zone.pattern, ...zone.own].some((pattern) => pattern.test(target));
  }
  return zone.outside.some((allowed) =>
    /[:/]$/u.test(allowed) ? specifier.startsWith(allowed) : specifier === allowed,
  );
}

/** One sentence for each import of `path` that the table does not allow. */
export function importProblems(path: string, specifiers: readonly string[]): string[] {
  const zone = isTestPath(path) ? testZone(path) : zones.find((row) => row.pattern.test(path));
  if (zone === undefined) return [`${path}: no row of the import table covers this file`];
  return specifiers
    .filter((specifier) => !allows(zone, path, specifier))
    .map((specifier) => `${path}: ${zone.name} must not import '${specifier}'`);
}
