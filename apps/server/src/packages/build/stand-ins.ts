/**
 * The modules that a build makes up: the stand-ins for Node's own, and the artifact's entry.
 */
import { fileURLToPath } from 'node:url';
import type { AdapterSettings, BuildPlan, NodeModule } from '@stormglass/functions/source';

const FOLDER = fileURLToPath(new URL('../node-modules/', import.meta.url));

/** Made-up modules lie here, so that they find the server's libraries. The folder does not exist. */
export const MADE_UP = `${FOLDER}made-up/`;

const own = (name: string): string => `require(${JSON.stringify(`${FOLDER}${name}.ts`)}).standIn`;

/** A trailing slash asks for the library, rather than for Node's module of that name. */
const NODE_MODULES: Readonly<Record<NodeModule, string>> = {
  assert: "require('assert/')",
  'assert/strict': "require('assert/').strict",
  buffer: own('buffer'),
  crypto: own('crypto'),
  events: "require('events/')",
  path: "require('path-browserify')",
  'path/posix': "require('path-browserify')",
  querystring: own('querystring'),
  string_decoder: "require('string_decoder/')",
  url: own('url'),
  util: own('node-util'),
  'util/types': "require('util/').types",
};

/** Packages import these where an author would use the globals. */
const FOR_PACKAGES: ReadonlyMap<string, string> = new Map([
  ['process', own('process')],
  [
    'timers',
    '{ setTimeout, clearTimeout, setInterval, clearInterval, setImmediate, clearImmediate }',
  ],
  [
    'timers/promises',
    '{ setTimeout: (ms, value) => new Promise((done) => setTimeout(done, ms, value)) }',
  ],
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

export const standInFor = (name: NodeModule): MadeUpModule => exporting(name, NODE_MODULES[name]);

export function standInForPackages(specifier: string): MadeUpModule | undefined {
  const name = specifier.replace(/^node:/u, '');
  const value = FOR_PACKAGES.get(name);
  return value === undefined ? undefined : exporting(name, value);
}

/**
 * An `import` cannot be tried, so packages import what only some of their features need. Each name of this
 * module is a function that throws. They are inherited, since the bundler copies own names only.
 */
export const missingModule = (specifier: string): MadeUpModule =>
  exporting(
    `missing-${specifier}`,
    `Object.create(new Proxy({}, {
      get: (_, name) => typeof name !== 'string' || name === '__esModule' || name === 'then' ? undefined : function () {
        const error = new Error(${JSON.stringify(`Cannot find module '${specifier}'`)});
        throw Object.assign(error, { code: 'MODULE_NOT_FOUND' });
      },
    }))`,
  );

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

const adapterFile = (form: string): string => JSON.stringify(`${PLATFORMS}${form}.ts`);

/** Stands in for the library with which a platform's functions register. */
export const platformLibrary = (form: string): MadeUpModule =>
  exporting(`library-${form}`, `require(${adapterFile(form)}).standIn`);

/** The module of {@link entryOf}, as an adapter's entry imports it. */
export const OWN_ENTRY = 'stormglass:entry';

/** Exports the function behind its adapter. */
export function adaptedEntryOf(adapter: AdapterSettings): MadeUpModule {
  const own =
    adapter.registered === undefined
      ? `import own from '${OWN_ENTRY}';`
      : `import '${SOURCE}'; const own = undefined;`;
  const code = `${own} import { adapt } from ${adapterFile(adapter.form)};
    export default adapt(own, ${JSON.stringify(adapter)});`;
  return { name: 'adapted.mjs', code };
}
