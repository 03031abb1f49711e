/**
 * Gives the functions of `testFolder` their call's clock, log and `fetch`. All other code of the process
 * keeps Node's own.
 */
import http from 'node:http';
import https from 'node:https';
import { syncBuiltinESMExports } from 'node:module';
import { userConsole } from '../bridge/console.ts';
import { enterSlot } from '../bridge/host.ts';
import { standIn } from '../node-modules/http.ts';
import type { NodeTimer } from './node-work.ts';
import { callScope, type CallScope } from './slots.ts';

const diverted = new WeakSet<object>();

/** In a call, the function that `inCall` picks takes the place of the owner's. */
function divert(owner: object, name: string, inCall: (scope: CallScope) => CallableFunction): void {
  const original: unknown = Reflect.get(owner, name);
  if (typeof original !== 'function' || diverted.has(original)) return;
  const apply = (_: unknown, self: unknown, values: readonly unknown[]): unknown => {
    const scope = callScope.getStore();
    return Reflect.apply(scope === undefined ? original : inCall(scope), self, values);
  };
  const proxy = new Proxy(original, { apply });
  diverted.add(proxy);
  Reflect.set(owner, name, proxy);
}

/** For packages too, so that no request of a function leaves the test. Call it again after a test's mocks. */
export function divertGlobals(): void {
  divert(globalThis, 'fetch', (scope) => scope.fetch);
  divert(Date, 'now', (scope) => scope.nowMs);
  for (const name of ['request', 'get'] as const) {
    divert(http, name, () => standIn.http[name]);
    divert(https, name, () => standIn.https[name]);
  }
  syncBuiltinESMExports();
}

const nowMs = (): number => callScope.getStore()?.nowMs() ?? Date.now();

const ScopedDate = new Proxy(Date, {
  construct: (target, values, newTarget) =>
    Reflect.construct(target, values.length === 0 ? [nowMs()] : values, newTarget),
  apply: (target) => String(new target(nowMs())),
});

const scopedConsole = Object.fromEntries(
  Object.entries(userConsole).map(([name, write]) => [
    name,
    (...values: readonly unknown[]): unknown => {
      enterSlot(callScope.getStore()?.slot ?? 0);
      return Reflect.apply(write, undefined, values);
    },
  ]),
);

/** Node's own timers, which also count as work of the call that sets them. */
function scopedTimers(kind: 'Timeout' | 'Interval' | 'Immediate') {
  const [setName, clearName] = [`set${kind}`, `clear${kind}`] as const;
  const clear = (timer: NodeTimer): void => {
    Reflect.apply(globalThis[clearName], undefined, [timer]);
    callScope.getStore()?.work.removeTimer(timer);
  };
  const set = (callback: (...values: unknown[]) => void, ...rest: unknown[]): NodeTimer => {
    const work = callScope.getStore()?.work;
    const fire = (...values: unknown[]): void => {
      if (kind !== 'Interval') work?.removeTimer(timer);
      callback(...values);
    };
    const timer: NodeTimer = Reflect.apply(globalThis[setName], undefined, [fire, ...rest]);
    work?.addTimer(timer, () => clear(timer));
    return timer;
  };
  return { [setName]: set, [clearName]: clear };
}

/** Node's `crypto.subtle` works on other threads, so the call has to know when it is at work. */
function followingPromises<Target extends object>(target: Target): Target {
  return new Proxy(target, {
    get(_, name) {
      const member: unknown = Reflect.get(target, name);
      if (member === crypto.subtle) return followingPromises(crypto.subtle);
      if (typeof member !== 'function') return member;
      return (...values: unknown[]): unknown => {
        const result: unknown = Reflect.apply(member, target, values);
        const work = callScope.getStore()?.work;
        return result instanceof Promise && work !== undefined ? work.follow(result) : result;
      };
    },
  });
}

/** The globals that differ in a function's own files. */
export const scopedGlobals = (env: unknown): Readonly<Record<string, unknown>> => ({
  Date: ScopedDate,
  ...scopedTimers('Timeout'),
  ...scopedTimers('Interval'),
  ...scopedTimers('Immediate'),
  crypto: followingPromises(crypto),
  console: scopedConsole,
  process: Object.create(process, { env: { value: env } }),
});
