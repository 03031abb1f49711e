/**
 * The modules of Node that a function can import.
 */
const NAMES = [
  'assert',
  'buffer',
  'crypto',
  'events',
  'path',
  'querystring',
  'string_decoder',
  'url',
  'util',
] as const;

const nodeModules = [...NAMES, 'assert/strict', 'path/posix', 'util/types'] as const;
export type NodeModule = (typeof nodeModules)[number];

/** The module that a specifier means, with or without `node:`. */
export const nodeModuleOf = (specifier: string): NodeModule | undefined =>
  nodeModules.find((name) => name === specifier.replace(/^node:/u, ''));

export const FILES = "There are no files here. Keep it in a key: cloud.get('template').";
const NETWORK = 'Ask other servers with fetch.';

const ADVICE: ReadonlyMap<string, string> = new Map([
  ['fs', FILES],
  ['http', NETWORK],
  ['https', NETWORK],
  ['process', 'Give the function an `env`, and read process.env without an import.'],
  ['timers', 'The timers are globals, and cloud.sleep waits.'],
]);

/** Advice for an author who imports another of Node's modules. */
export const insteadOfModule = (specifier: string): string =>
  ADVICE.get(specifier.replace(/^node:/u, '').split('/')[0] ?? '') ??
  `Of Node's modules there are ${NAMES.join(', ')}.`;
