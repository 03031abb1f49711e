/**
 * The globals of one module instance, in which time and randomness come from the simulation.
 */
import { userConsole } from '../bridge/console.ts';
import { fetchGlobals } from '../bridge/fetch.ts';
import { timerGlobals } from '../bridge/timers.ts';
import { seededCrypto } from './seeded-crypto.ts';

function simulatedDate(nowMs: () => number): DateConstructor {
  return new Proxy(Date, {
    apply: () => new Date(nowMs()).toString(),
    construct: (target, values, subclass) =>
      Reflect.construct(target, values.length === 0 ? [nowMs()] : values, subclass),
    get: (target, name) => (name === 'now' ? nowMs : Reflect.get(target, name)),
  });
}

function timeoutSignal(delayMs: number): AbortSignal {
  const controller = new AbortController();
  const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
  timerGlobals.setTimeout(() => controller.abort(reason), delayMs).unref();
  return controller.signal;
}

const sharedGlobals = {
  __proto__: null,
  ...timerGlobals,
  ...fetchGlobals,
  AbortSignal: new Proxy(AbortSignal, {
    get: (target, name) => (name === 'timeout' ? timeoutSignal : Reflect.get(target, name)),
  }),
  // Browsers refuse to call these on any object but the real global one.
  atob: atob.bind(globalThis),
  btoa: btoa.bind(globalThis),
  structuredClone: structuredClone.bind(globalThis),
};

interface Simulation {
  readonly nowMs: () => number;
  /** The same time, for `Date`. `performance` only measures durations, which do not depend on the date. */
  readonly dateMs: () => number;
  readonly mathRandom: () => number;
  readonly cryptoRandom: () => number;
  readonly repeatedUuid?: () => string | undefined;
}

/** Properties that the module adds to `globalThis` stay in the returned object. */
export function simulatedGlobals({
  nowMs,
  dateMs,
  mathRandom,
  cryptoRandom,
  repeatedUuid,
}: Simulation): object {
  const timeOrigin = nowMs();
  const globals = {
    __proto__: sharedGlobals,
    console: { ...userConsole },
    Date: simulatedDate(dateMs),
    Math: { __proto__: Math, random: mathRandom },
    crypto: seededCrypto(cryptoRandom, repeatedUuid),
    performance: { timeOrigin, now: () => nowMs() - timeOrigin, toJSON: () => ({ timeOrigin }) },
    globalThis: {},
  };
  globals.globalThis = new Proxy(globals, {
    get: (own, name) => Reflect.get(name in own ? own : globalThis, name),
    has: (own, name) => name in own || name in globalThis,
  });
  return globals;
}
