/**
 * `node:util` in an artifact: the library, and what Node has added since.
 */
import { MIMEParams, MIMEType } from 'unenv/node/internal/util/mime';
import library from 'util/';

// oxlint-disable-next-line no-control-regex -- a terminal's sequences begin with ESC
const TERMINAL_SEQUENCE = /\u001B\[[\d;?]*[ -/]*[@-~]/gu;

// The library has symbols of its own, and packages use those that Node registers.
const PROMISE_FORM = Symbol.for('nodejs.util.promisify.custom');
const promisify = Object.assign(
  (original: object): unknown => Reflect.get(original, PROMISE_FORM) ?? library.promisify(original),
  { custom: PROMISE_FORM },
);
Reflect.set(library.inspect, 'custom', Symbol.for('nodejs.util.inspect.custom'));

const hasTag = (tag: string) => (value: unknown) =>
  Object.prototype.toString.call(value) === `[object ${tag}]`;

/** The library lacks these, or throws. Only the engine can tell a proxy, so each counts as its target. */
const types = {
  ...library.types,
  isCryptoKey: hasTag('CryptoKey'),
  isExternal: () => false,
  isKeyObject: hasTag('KeyObject'),
  isModuleNamespaceObject: hasTag('Module'),
  isProxy: () => false,
};

/** @public The build of an artifact requires this by its path. */
export const standIn = {
  ...library,
  formatWithOptions: (_options: object, ...values: readonly unknown[]) => library.format(...values),
  MIMEParams,
  MIMEType,
  promisify,
  stripVTControlCharacters: (text: string): string => text.replaceAll(TERMINAL_SEQUENCE, ''),
  TextDecoder,
  TextEncoder,
  toUSVString: (text: unknown): string => String(text).toWellFormed(),
  types,
};
