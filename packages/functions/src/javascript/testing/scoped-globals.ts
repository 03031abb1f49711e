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

/** The globals that differ in a function's own files. */
export const scopedGlobals = (env: unknown): Readonly<Record<string, unknown>> => ({
  Date: ScopedDate,
  console: scopedConsole,
  process: Object.create(process, { env: { value: env } }),
});
