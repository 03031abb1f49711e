/**
 * `node:timers/promises` in an artifact.
 */
interface Options {
  readonly signal?: AbortSignal;
}

const aborted = (cause: unknown): Error =>
  Object.assign(new Error('The operation was aborted', { cause }), {
    name: 'AbortError',
    code: 'ABORT_ERR',
  });

/** @param begin sets a timer. `clearTimeout` clears any kind here. */
function waitFor<Value>(
  begin: (done: () => void) => unknown,
  value: Value,
  { signal }: Options = {},
) {
  return new Promise<Value>((resolve, reject) => {
    if (signal?.aborted === true) throw aborted(signal.reason);
    const abort = (): void => {
      clearTimeout(Number(timer));
      reject(aborted(signal?.reason));
    };
    const timer = begin(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    });
    signal?.addEventListener('abort', abort);
  });
}

const wait = <Value>(delayMs?: number, value?: Value, options?: Options) =>
  waitFor((done) => setTimeout(done, delayMs), value, options);

/** @public The build of an artifact requires this by its path. */
export const standIn = {
  setTimeout: wait,
  setImmediate: <Value>(value?: Value, options?: Options) =>
    waitFor((done) => setImmediate(done), value, options),
  async *setInterval<Value>(delayMs?: number, value?: Value, options?: Options) {
    for (;;) yield await wait(delayMs, value, options);
  },
};
