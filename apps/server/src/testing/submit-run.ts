/**
 * Submits a test's `run` as the API submits a request.
 */
import { isRecord, type Requested, requestRun } from '@stormglass/control';
import type { MemoryServer } from '@stormglass/control/memory';
import {
  type ConsistencyLevel,
  type Dag,
  fail,
  openPorts,
  type Result,
  signaturesOf,
  succeed,
} from '@stormglass/core';
import { encode } from '@stormglass/functions/testing';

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

type Submitted = Promise<Requested>;

async function submitDag(
  server: MemoryServer,
  dag: Dag,
  values: Values,
  { mockResults = {}, consistency }: RunOptions,
): Submitted {
  const sent = byNode(server, dag, values);
  if (!sent.ok) return sent;
  const mocks: unknown = JSON.parse(encode('mockResults', mockResults) ?? '{}');
  const raw = { arguments: sent.value, mockResults: mocks };
  const options = { consistency, ...(Object.keys(mockResults).length > 0 && { mockResults }) };
  return requestRun(server, { kind: 'dag', name: dag.name }, { raw, options });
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
  const raw = { arguments: textsOf(values) };
  return requestRun(server, { kind: 'function', name }, { raw, options });
}
