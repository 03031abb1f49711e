/**
 * `/api/v1/…/invocations`.
 */
import {
  invocationAccepted,
  invocationList,
  invocationProgram,
  invocationStatus,
  invocationTrace,
} from '@stormglass/contract';
import type {
  DagInvocationBody,
  HistoryStatus,
  InvocationProgram,
  InvocationStatus,
  InvocationTrace,
} from '@stormglass/contract';
import type { DagName, InvocationId } from '@stormglass/core';
import { nothing } from './nothing.ts';
import { request } from './request.ts';
import type { Answer } from './request.ts';
import { queryText, type Query } from './query.ts';

const path = (id: InvocationId) => `/invocations/${encodeURIComponent(id)}`;

/** Starts without waiting: the answer comes as soon as the invocation has its id. */
export const startInvocation = (
  dag: DagName,
  body: DagInvocationBody,
): Promise<Answer<{ readonly invocation: InvocationId }>> =>
  request('POST', `/dags/${encodeURIComponent(dag)}/invocations`, {
    schema: invocationAccepted,
    body,
    headers: { prefer: 'respond-async' },
  });

export const getInvocation = (id: InvocationId): Promise<Answer<InvocationStatus>> =>
  request('GET', path(id), { schema: invocationStatus });

export interface InvocationPage {
  readonly invocations: readonly InvocationStatus[];
  /** Hand it back for the next page. */
  readonly cursor?: string | undefined;
  readonly history?: HistoryStatus | undefined;
}

/** The runs that pass the filters, newest first, one page. */
export const listInvocations = (filters: Query): Promise<Answer<InvocationPage>> =>
  request('GET', `/invocations${queryText(filters)}`, { schema: invocationList });

export const getTrace = (id: InvocationId): Promise<Answer<InvocationTrace>> =>
  request('GET', `${path(id)}/trace`, { schema: invocationTrace });

export const cancelInvocation = (id: InvocationId): Promise<Answer<undefined>> =>
  request('DELETE', path(id), { schema: nothing });

/** Also what others did with its keys, and what each place held before. */
export const getTraceWithKeys = (id: InvocationId): Promise<Answer<InvocationTrace>> =>
  request('GET', `${path(id)}/trace?with=keys`, { schema: invocationTrace });

/** Graph, layout and code as they were when it ran. */
export const getProgram = (id: InvocationId): Promise<Answer<InvocationProgram>> =>
  request('GET', `${path(id)}/program`, { schema: invocationProgram });

export const pinInvocation = (id: InvocationId, pinned: boolean): Promise<Answer<undefined>> =>
  request('PATCH', path(id), { schema: nothing, body: { pinned } });
