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

function wait<Value>(delayMs?: number, value?: Value, { signal }: Options = {}) {
  return new Promise<Value | undefined>((resolve, reject) => {
    if (signal?.aborted === true) throw aborted(signal.reason);
    const timer = setTimeout(resolve, delayMs, value);
    signal?.addEventListener('abort', () => {
      clearTimeout(timer);
      reject(aborted(signal.reason));
    });
  });
}

/** @public The build of an artifact requires this by its path. */
export const standIn = {
  setTimeout: wait,
  setImmediate: <Value>(value?: Value, options?: Options) => wait(0, value, options),
  async *setInterval<Value>(delayMs?: number, value?: Value, options?: Options) {
    for (;;) yield await wait(delayMs, value, options);
  },
};
