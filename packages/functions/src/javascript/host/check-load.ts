/**
 * Evaluates a function's module as its first call would, without calling the function. No request of the
 * module is carried out.
 */
import type { Failure } from '@stormglass/core';
import type { CallListener, FunctionCall } from '@stormglass/runtime';
import { createIsolateHost, type IsolateHostOptions } from './isolate-host.ts';

export type LoadOutcome =
  | { readonly status: 'loaded' }
  /** The top level awaits a response, so the code after that has not run. */
  | { readonly status: 'waits' }
  | { readonly status: 'failed'; readonly failure: Failure };

export async function checkLoad(
  { definition, secrets }: Pick<FunctionCall, 'definition' | 'secrets'>,
  options: IsolateHostOptions = {},
  createHost = createIsolateHost,
): Promise<LoadOutcome> {
  const host = createHost({ ...options, loadsOnly: true });
  const { promise, resolve } = Promise.withResolvers<LoadOutcome>();
  const timers: NodeJS.Timeout[] = [];
  const listener: CallListener = {
    request: (request, reply) => {
      // A module that does not wait for its request has loaded before this timer fires.
      const timer =
        request.type === 'sleep'
          ? setTimeout(() => reply({ status: 'done' }), request.delayMs)
          : setTimeout(() => resolve({ status: 'waits' }), 0);
      timers.push(timer);
    },
    log: () => undefined,
    finished: (outcome) => resolve(outcome.status === 'failed' ? outcome : { status: 'loaded' }),
  };
  host.start(
    { id: 'load', definition, secrets, arguments: definition.parameters.map(() => undefined) },
    listener,
  );
  const outcome = await promise;
  for (const timer of timers) clearTimeout(timer);
  host.close();
  return outcome;
}
