/**
 * Remembers which run a request waits for, so that the router can tell that wait from one for storage.
 */
import type { IncomingMessage } from 'node:http';
import type { InvocationId } from '@stormglass/core';

const runs = new WeakMap<IncomingMessage, InvocationId>();

export type OnRun = (id: InvocationId) => void;

export const onRunOf =
  (request: IncomingMessage): OnRun =>
  (id) => {
    runs.set(request, id);
  };

export const runAwaitedBy = (request: IncomingMessage): InvocationId | undefined =>
  runs.get(request);
