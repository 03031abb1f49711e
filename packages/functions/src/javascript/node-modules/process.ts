/**
 * `node:process`, and the `process` that packages see in an artifact.
 * As in a bundle for browsers, it names no version of Node.
 */
const nothing = (): void => undefined;
const given: { readonly env?: object } | undefined = Reflect.get(globalThis, 'process');

const startMs = Date.now();

function hrtime([seconds, nanoseconds]: readonly [number, number] = [0, 0]): [number, number] {
  const elapsed = Math.round(performance.now() * 1e6) - seconds * 1e9 - nanoseconds;
  return [Math.floor(elapsed / 1e9), elapsed % 1e9];
}

/** Each write is a line of the call's log. */
const outputTo = (level: 'log' | 'error') => ({
  isTTY: false,
  write(text: unknown, ...rest: readonly unknown[]): boolean {
    console[level](String(text).replace(/\n$/u, ''));
    for (const done of rest) if (typeof done === 'function') Reflect.apply(done, undefined, []);
    return true;
  },
  on: nothing,
  once: nothing,
  removeListener: nothing,
});

/** @public The build of an artifact requires this by its path. */
export const standIn = {
  env: given?.env ?? {},
  browser: true,
  title: 'browser',
  platform: 'browser',
  version: '',
  versions: {},
  argv: [],
  cwd: (): string => '/',
  nextTick: (
    callback: (...values: readonly unknown[]) => void,
    ...values: readonly unknown[]
  ): void => void Promise.resolve().then(() => callback(...values)),
  hrtime: Object.assign(hrtime, { bigint: () => BigInt(Math.round(performance.now() * 1e6)) }),
  uptime: (): number => (Date.now() - startMs) / 1_000,
  stdout: outputTo('log'),
  stderr: outputTo('error'),
  listeners: (): unknown[] => [],
  emitWarning: nothing,
  on: nothing,
  once: nothing,
  off: nothing,
  removeListener: nothing,
};
