/**
 * Runs the ciphers of `node:crypto` for artifacts. An artifact can always repeat a cipher from its beginning.
 * Recent ciphers are also kept under a random token, so that each further part costs only its own length.
 */
import crypto from 'node:crypto';
import { LRUCache } from 'lru-cache';
import type { Allowance } from '../allowance.ts';

const METHODS = new Set([
  'setAAD',
  'setAuthTag',
  'setAutoPadding',
  'update',
  'final',
  'getAuthTag',
]);
const STEPS_MAX = 64;
const KEPT_MAX = 64;

type Step = readonly [method: string, ...values: unknown[]];

const kept = new LRUCache<string, object>({ max: KEPT_MAX });

function runStep(running: object, [method, ...values]: Step): Uint8Array | undefined {
  if (!METHODS.has(method)) throw new TypeError(`A cipher has no ${method}.`);
  const result: unknown = Reflect.apply(Reflect.get(running, method), running, values);
  return result instanceof Uint8Array ? result : undefined;
}

/** Runs a cipher from its beginning. Gives the result of the last step, or with `keeps` the cipher's token. */
export function cipher(
  _: Allowance,
  isDecipher: boolean,
  settings: unknown[],
  steps: readonly Step[],
  keeps = false,
): Uint8Array | string | undefined {
  if (steps.length > STEPS_MAX) throw new RangeError('The cipher is set up too often.');
  const create = isDecipher ? crypto.createDecipheriv : crypto.createCipheriv;
  const running: object = Reflect.apply(create, undefined, settings);
  const result = steps.map((step) => runStep(running, step)).at(-1);
  if (!keeps) return result;
  const token = crypto.randomUUID();
  kept.set(token, running);
  return token;
}

/** Gives the result of the step, or `false` if the cipher is no longer kept. A step that throws ends it. */
export function continueCipher(
  _: Allowance,
  token: string,
  ...step: Step
): Uint8Array | false | undefined {
  const running = kept.get(token);
  if (running === undefined) return false;
  try {
    return runStep(running, step);
  } catch (error) {
    kept.delete(token);
    throw error;
  }
}
