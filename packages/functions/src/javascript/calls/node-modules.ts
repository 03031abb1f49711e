/**
 * The modules of Node that a function can import.
 */
const NAMES = [
  'assert',
  'async_hooks',
  'buffer',
  'console',
  'crypto',
  'diagnostics_channel',
  'events',
  'http',
  'https',
  'path',
  'perf_hooks',
  'process',
  'querystring',
  'stream',
  'string_decoder',
  'timers',
  'url',
  'util',
  'zlib',
] as const;

const nodeModules = [
  ...NAMES,
  'assert/strict',
  'path/posix',
  'stream/consumers',
  'stream/promises',
  'stream/web',
  'timers/promises',
  'util/types',
] as const;
export type NodeModule = (typeof nodeModules)[number];

/** The module that a specifier means, with or without `node:`. */
export const nodeModuleOf = (specifier: string): NodeModule | undefined =>
  nodeModules.find((name) => name === specifier.replace(/^node:/u, ''));

export const FILES = "There are no files here. Keep it in a key: cloud.get('template').";

/** Advice for an author who imports another of Node's modules. */
export const insteadOfModule = (specifier: string): string =>
  /^(?:node:)?fs\b/u.test(specifier)
    ? FILES
    : `The available Node modules are ${NAMES.join(', ')}.`;
