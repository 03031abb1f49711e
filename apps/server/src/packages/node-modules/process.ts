/**
 * The `process` that packages see in an artifact. As in a bundle for browsers, it names no version of Node.
 */
const nothing = (): void => undefined;
const given: { readonly env?: object } | undefined = Reflect.get(globalThis, 'process');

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
  emitWarning: nothing,
  on: nothing,
  once: nothing,
  off: nothing,
  removeListener: nothing,
};
