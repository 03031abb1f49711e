/**
 * Submits a test's `run` or `retry` as the API submits a request.
 */
import type { Rerun } from '@stormglass/contract';
import { isRecord, type RetryAnswer, type Submission } from '@stormglass/control';
import type { MemoryServer } from '@stormglass/control/memory';
import {
  type ConsistencyLevel,
  type Dag,
  fail,
  type FunctionDefinition,
  openPorts,
  type Result,
  signaturesOf,
  succeed,
} from '@stormglass/core';
import { encode } from '@stormglass/functions/testing';
import { bindGiven, bindRetryOfFunction } from '../api/routes/bind-given.ts';
import { bindDag, bindFunction } from '../api/routes/invoke.ts';

export type Values = Readonly<Record<string, unknown>>;

export interface RunOptions {
  readonly mockResults?: Values;
  readonly consistency?: ConsistencyLevel;
}

const textsOf = (values: Values): Values =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, encode(name, value)]));

/** Node → parameter → JSON text. A name is an open port, or else a node with its values. */
function byNode({ catalog }: MemoryServer, dag: Dag, values: Values): Result<Values> {
  const ports = openPorts(dag, signaturesOf(catalog.functions.named, catalog.dags.named));
  const nodes = new Map<string, Values>();
  const add = (node: string, own: Values) =>
    nodes.set(node, { ...nodes.get(node), ...textsOf(own) });
  for (const [name, value] of Object.entries(values)) {
    const named = ports.filter((port) => port.name === name);
    for (const { node } of named) add(node, { [name]: value });
    if (named.length > 0) continue;
    if (!isRecord(value) || dag.nodes.every(({ id }) => id !== name)) {
      const known = [...new Set(ports.map((port) => port.name))].join(', ') || 'none';
      const detail = `${dag.name} has no open port ${name}. It has: ${known}.`;
      return fail({ type: 'unknown-parameter', detail, parameter: name });
    }
    add(name, value);
  }
  return succeed(Object.fromEntries(nodes));
}

type Submitted = Promise<Result<Submission | RetryAnswer>>;

export async function submitDag(
  server: MemoryServer,
  dag: Dag,
  values: Values,
  { mockResults = {}, consistency, rerun }: RunOptions & { readonly rerun?: Rerun },
): Submitted {
  const sent = byNode(server, dag, values);
  if (!sent.ok) return sent;
  const mocks: unknown = JSON.parse(encode('mockResults', mockResults) ?? '{}');
  const rawBody = { arguments: sent.value, mockResults: mocks };
  const hasGiven = rerun !== undefined || Object.keys(mockResults).length > 0;
  const request = { rawBody, rerun, brought: undefined, isDryRun: undefined };
  const found = hasGiven ? await bindGiven(server, dag, request) : succeed(undefined);
  if (!found.ok) return found;
  const [given, how] = [found.value, { identity: undefined, isAsync: false }];
  if (given !== undefined && 'newest' in given) return server.retries.retry({ ...given, ...how });
  const bound = bindDag(server, dag.name, rawBody, { consistency }, undefined, given);
  const newest = given?.related?.retryOf;
  return bound.ok && newest !== undefined
    ? server.retries.retry({ newest, bound: bound.value, ...how })
    : server.invocations.submit(bound, undefined, false);
}

export async function retryFunction(
  server: MemoryServer,
  definition: FunctionDefinition,
  rerun: Rerun,
): Submitted {
  const request = { rawBody: {}, rerun, brought: undefined, isDryRun: undefined };
  const found = await bindRetryOfFunction(server, definition, request);
  if (!found.ok) return found;
  const [given, how] = [found.value, { identity: undefined, isAsync: false }];
  if ('newest' in given) return server.retries.retry({ ...given, ...how });
  const bound = bindFunction(server, definition.name, {}, {}, undefined, given);
  const newest = given.related?.retryOf ?? rerun.invocation;
  return bound.ok ? server.retries.retry({ newest, bound: bound.value, ...how }) : bound;
}

/** @param name of a function, else of a DAG; `dags/NAME` chooses the DAG */
export async function submitRun(
  server: MemoryServer,
  name: string,
  values: Values,
  options: RunOptions,
): Submitted {
  if (server.catalog.functions.named(name) === undefined) {
    const dag = server.catalog.dags.named(name.replace(/^dags\//u, ''));
    if (dag !== undefined) return submitDag(server, dag, values, options);
    return fail({
      type: 'function-not-found',
      detail: `The folder has no function or DAG ${name}.`,
    });
  }
  const detail = `mockResults needs a DAG, and ${name} is a function.`;
  if (options.mockResults !== undefined) return fail({ type: 'invalid-request', detail });
  const bound = bindFunction(server, name, { arguments: textsOf(values) }, options, undefined);
  return server.invocations.submit(bound, undefined, false);
}
