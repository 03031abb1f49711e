/**
 * The modules that a build makes up: the stand-ins for Node's own, and the artifact's entry.
 */
import { fileURLToPath } from 'node:url';
import {
  type AdapterSettings,
  type BuildPlan,
  NODE_EXPORTS,
  type NodeModule,
} from '../host/analyze-function.ts';

const FOLDER = fileURLToPath(new URL('../node-modules/', import.meta.url));

/** Made-up modules lie here, so that they find the server's libraries. The folder does not exist. */
export const MADE_UP = `${FOLDER}made-up/`;

const own = (name: string): string => `require(${JSON.stringify(`${FOLDER}${name}.ts`)}).standIn`;

const unenv = (name: string): string => `require('unenv/node/${name}').default`;
const globals = (names: readonly string[]): string => `{ ${names.join()} }`;

/**
 * A trailing slash asks for the library, rather than for Node's module of that name. `unenv` serves where it
 * has Node's own code; its `buffer`, `events`, `stream`, `string_decoder` and `util` do less than these.
 */
const NODE_MODULES: Readonly<Record<NodeModule, string>> = {
  assert: own('assert'),
  'assert/strict': `${own('assert')}.strict`,
  async_hooks: own('async-hooks'),
  buffer: own('buffer'),
  console: own('console'),
  crypto: own('crypto'),
  diagnostics_channel: unenv('diagnostics_channel'),
  events: "require('events/')",
  http: `${own('http')}.http`,
  https: `${own('http')}.https`,
  path: "require('path-browserify')",
  'path/posix': "require('path-browserify')",
  perf_hooks: globals(NODE_EXPORTS.perf_hooks),
  process: own('process'),
  querystring: unenv('querystring'),
  stream: own('stream'),
  'stream/consumers': own('stream-consumers'),
  'stream/promises': `${own('stream')}.promises`,
  'stream/web': globals(NODE_EXPORTS['stream/web']),
  string_decoder: "require('string_decoder/')",
  timers: globals(NODE_EXPORTS.timers),
  'timers/promises': own('timers-promises'),
  url: unenv('url'),
  util: own('node-util'),
  'util/types': `${own('node-util')}.types`,
  zlib: own('zlib'),
};

/** Packages ask these about their surroundings as they load. An author has no use for them. */
const FOR_PACKAGES: ReadonlyMap<string, string> = new Map([
  ['os', unenv('os')],
  ['punycode', unenv('punycode')],
  ['tty', '{ isatty: () => false }'],
]);

/** The members of missing modules that need neither files nor sockets. */
const WITHOUT_SYSTEM: ReadonlyMap<string, string> = new Map([
  ['fs', '{ existsSync: () => false }'],
  ['net', own('ip-addresses')],
  ['module', '{ createRequire: () => missing }'],
]);

export interface MadeUpModule {
  readonly name: string;
  readonly code: string;
}

const exporting = (name: string, value: string): MadeUpModule => ({
  name: `${encodeURIComponent(name)}.cjs`,
  code: `'use strict'; module.exports = ${value};`,
});

export const EMPTY = exporting('empty', '{}');

/** Some clients refuse to start without this class, even if nothing subscribes. */
export const WEB_SOCKET = exporting(
  'web-socket',
  `class { constructor() { throw new Error('A function cannot open a WebSocket. Use fetch.') } }`,
);

export const standInFor = (name: NodeModule): MadeUpModule => exporting(name, NODE_MODULES[name]);

export function standInForPackages(specifier: string): MadeUpModule | undefined {
  const name = specifier.replace(/^node:/u, '');
  const value = FOR_PACKAGES.get(name);
  return value === undefined ? undefined : exporting(name, value);
}

/**
 * Packages import what only some of their features need. Each name of this module, and each member of such a
 * name, is a function that throws. They are inherited, since the bundler copies own names only.
 */
export const missingModule = (specifier: string): MadeUpModule =>
  exporting(
    `missing-${specifier}`,
    `(() => {
      const absent = (name) => typeof name !== 'string' || name === '__esModule' || name === 'then';
      const missing = new Proxy(function () {
        const error = new Error(${JSON.stringify(`Cannot find module '${specifier}'`)});
        throw Object.assign(error, { code: 'MODULE_NOT_FOUND' });
      }, { get: (own, name) => name in own || absent(name) ? own[name] : missing });
      const names = new Proxy({}, { get: (_, name) => absent(name) ? undefined : missing });
      return Object.assign(Object.create(names), ${WITHOUT_SYSTEM.get(specifier.replace(/^node:/u, '')) ?? '{}'});
    })()`,
  );

/** Stands before an AWS client's settings for browsers, and adds those of the environment. */
export const withAwsSettings = (id: string): MadeUpModule => ({
  name: `aws-${encodeURIComponent(id)}.mjs`,
  code: `import { getRuntimeConfig as inBrowser } from ${JSON.stringify(id)};
    import { standIn } from ${JSON.stringify(`${FOLDER}aws-settings.ts`)};
    export const getRuntimeConfig = (config) => inBrowser(standIn(config));`,
});

export const SOURCE = 'stormglass:source';
/** `module` and `exports` for a source that imports as an ES module but exports as CommonJS. */
export const MIXED = 'stormglass:exports';

export const MIXED_EXPORTS: MadeUpModule = {
  name: 'exports.mjs',
  code: 'const own = { exports: {} }, first = own.exports; export { own as module, first as exports };',
};

/** Exports the one function, so that all else can be shaken off. */
export function entryOf({ modules: [source], exportName, isMixed }: BuildPlan): MadeUpModule {
  const name = JSON.stringify(exportName);
  const member = exportName === undefined ? '' : `[${name}]`;
  const codeOf = (): string => {
    if (isMixed)
      return `import '${SOURCE}'; import { module } from '${MIXED}'; export default module.exports${member};`;
    if (source?.format === 'module' && exportName === undefined)
      return `export * as default from '${SOURCE}';`;
    return source?.format === 'module'
      ? `export { ${name} as default } from '${SOURCE}';`
      : `export default require('${SOURCE}')${member};`;
  };
  return { name: 'entry.mjs', code: codeOf() };
}

const PLATFORMS = fileURLToPath(new URL('../platforms/', import.meta.url));

const adapterFile = (form: string): string =>
  JSON.stringify(`${PLATFORMS}${form.replace('.0', '')}.ts`);

type Injected = Readonly<Record<string, [file: string, name: string]>>;

const ofPlatforms = (file: string, name: string): [string, string] => [
  `${PLATFORMS}${file}.ts`,
  name,
];

const FOR_LISTENERS: Injected = {
  'Deno.serve': ofPlatforms('fetch-listener', 'serveOwn'),
  'Bun.serve': ofPlatforms('fetch-listener', 'serveOwn'),
  addEventListener: ofPlatforms('fetch-listener', 'addEventListener'),
  'self.addEventListener': ofPlatforms('fetch-listener', 'addEventListener'),
  'globalThis.addEventListener': ofPlatforms('fetch-listener', 'addEventListener'),
};
const WHERE_NAMED: Injected = {
  'Deno.env': ofPlatforms('variables', 'asMap'),
  'Netlify.env': ofPlatforms('variables', 'asMap'),
  'Bun.env': ofPlatforms('variables', 'asObject'),
  awslambda: ofPlatforms('lambda-stream', 'awslambda'),
};

/** The exports that take the place of other platforms' globals. */
export const platformGlobalsOf = ({ adapter, globals: named = [] }: BuildPlan): Injected => ({
  ...(adapter?.variant === 'listener' && FOR_LISTENERS),
  ...Object.fromEntries(
    Object.entries(WHERE_NAMED).filter(([name]) => named.some((one) => one === name)),
  ),
});

export const isOfPlatforms = (specifier: string): boolean =>
  Object.values({ ...FOR_LISTENERS, ...WHERE_NAMED }).some(([file]) => file === specifier);

export const ASYNC_HOOKS = `${FOLDER}async-hooks.ts`;

/** The entry, after the modules that change the globals before any other code reads them. */
export function withPreludes(
  entry: MadeUpModule,
  { adapter }: BuildPlan,
  hasAsyncContext: boolean,
): MadeUpModule {
  const files = [
    ...(hasAsyncContext ? [ASYNC_HOOKS] : []),
    ...(adapter?.hasGlobalVariables === true ? [`${PLATFORMS}global-variables.ts`] : []),
  ];
  return {
    ...entry,
    code: files.map((file) => `import ${JSON.stringify(file)};`).join('') + entry.code,
  };
}

/** Stands in for the library with which a platform's functions register. */
export const platformLibrary = (form: string): MadeUpModule =>
  exporting(`library-${form}`, `require(${adapterFile(form)}).standIn`);

/** The module of {@link entryOf}, as an adapter's entry imports it. */
export const OWN_ENTRY = 'stormglass:entry';

/** Exports the function behind its adapter. */
export function adaptedEntryOf(adapter: AdapterSettings): MadeUpModule {
  const head =
    adapter.registered === undefined
      ? `import own from '${OWN_ENTRY}';`
      : `import '${SOURCE}'; const own = undefined;`;
  // That template needs no Express.
  const isClassic = adapter.form === 'openfaas' && adapter.takesValue === true;
  const variant = isClassic ? 'classic' : adapter.variant;
  const code = `${head} import { adapt } from ${adapterFile(variant === undefined ? adapter.form : `${adapter.form}-${variant}`)};
    export default adapt(own, ${JSON.stringify(adapter)});`;
  return { name: 'adapted.mjs', code };
}
