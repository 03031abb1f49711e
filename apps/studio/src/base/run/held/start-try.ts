/** Tries a whole DAG. A try waits for nobody, so it gets past a wait only with an answer that it brings. */
import { startDag } from '@stormglass/client';
import type { DagInvocationBody } from '@stormglass/contract';
import type { DagName, InvocationId } from '@stormglass/core';
import type { Backend } from '../../backend/backend.ts';
import { mocksOf } from './mock-store.ts';

const TRIES_MAX = 20;

/** The requests of this page's last dry runs. A run's record lacks its mocked results. */
const tries = new Map<InvocationId, DagInvocationBody>();

export const requestOfTry = (invocation: InvocationId): DagInvocationBody | undefined =>
  tries.get(invocation);

export function noteTry(invocation: InvocationId, body: DagInvocationBody): void {
  tries.set(invocation, body);
  for (const old of [...tries.keys()].slice(0, -TRIES_MAX)) tries.delete(old);
}

export async function startTry(backend: Backend, dag: DagName, body: DagInvocationBody) {
  const hold = { mockResponses: mocksOf(backend) };
  const response = await startDag(backend, dag, { ...body, hold }, { dryRun: 'hold' });
  if (response.ok) noteTry(response.value.invocation, body);
  return response;
}
