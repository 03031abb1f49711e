/**
 * Binds a request's arguments and options to its function or DAG.
 */
import {
  checkBlockForm,
  type ConsistencyLevel,
  fail,
  type MismatchRule,
  planDag,
  plannedFunction,
  type Result,
  succeed,
} from '@stormglass/core';
import type { ArgumentMap, BroughtDefinitions } from '@stormglass/runtime';
import {
  bindDagArguments,
  bindFunctionArguments,
  withActionParameters,
} from '../catalog/bind-arguments.ts';
import type { Catalog } from '../catalog/catalog.ts';
import type { InvocationTarget } from '../protocol/program.ts';
import type { BoundRequest } from '../runs/bound-request.ts';
import { isRecord } from '../service/json-values.ts';
import type { BoundGiven } from './bind-given.ts';
import { levelOfRun } from '../catalog/level-of-run.ts';

export interface RunOptions {
  readonly consistency?: ConsistencyLevel | undefined;
  readonly session?: string | undefined;
  readonly store?: string | undefined;
  readonly timeoutMs?: number | undefined;
  readonly trace?: 'full' | 'off' | undefined;
  readonly keepResults?: boolean | undefined;
  readonly onMismatch?: MismatchRule | undefined;
}

type Bind = (
  catalog: Catalog,
  name: string,
  rawBody: unknown,
  options: RunOptions,
  brought?: BroughtDefinitions,
  given?: BoundGiven,
) => Result<BoundRequest>;

/** Reads the arguments from the raw body, because a schema would drop an entry called `__proto__`. */
function rawArguments(body: unknown): unknown {
  return typeof body === 'object' && body !== null && 'arguments' in body
    ? body.arguments
    : undefined;
}

const memberOf = (value: unknown, name: string): unknown =>
  isRecord(value) && Object.hasOwn(value, name) ? value[name] : undefined;

/** Leaves out the values that a rerun has inherited, such as the form that a trigger has fixed. */
const sentAmong = <Value>(
  values: Map<string, Value>,
  sent: unknown,
  given: BoundGiven | undefined,
) =>
  given?.isOfTrigger === true
    ? new Map([...values].filter(([name]) => memberOf(sent, name) !== undefined))
    : values;

const requestOf = (
  target: InvocationTarget,
  args: ArgumentMap,
  options: RunOptions,
  consistency: ConsistencyLevel,
): BoundRequest => ({
  target,
  arguments: args,
  consistency,
  sessionToken: options.session,
  store: options.store,
  // A queued invocation keeps the timeout with which it was accepted, even if its DAG changes.
  timeoutMs: options.timeoutMs ?? (target.kind === 'dag' ? target.dag.timeoutMs : undefined),
  trace: options.trace !== 'off',
  keepsResults: options.keepResults,
  ...(options.onMismatch && { onMismatch: options.onMismatch }),
});

const withEarlierRun = (request: BoundRequest, given: BoundGiven): BoundRequest => ({
  ...request,
  firstRun: given.firstRun,
  nominalStartMs: given.nominalStartMs,
  family: given.family,
  ...(given.fittedTo && { fittedTo: given.fittedTo }),
  requestLog: given.requestLog,
  keyedRequests: given.keyedRequests,
  related: given.related,
  ...given.responseRules,
  ...(given.warnings && { warnings: given.warnings }),
});

const bindDag: Bind = (catalog, name, rawBody, options, brought, given) => {
  const dag = brought?.dags[0] ?? catalog.dags.find(name);
  if (dag === undefined) {
    const detail = `No DAG is called ${name}. PUT /api/v1/dags/${name} first.`;
    return fail(catalog.dags.damageOf(name) ?? { type: 'dag-not-found', detail, dag: name });
  }
  const find = catalog.lookup(brought);
  const input = given === undefined ? rawArguments(rawBody) : given.arguments;
  const bound = bindDagArguments(dag, input, find.function, find.dag, given?.given);
  if (!bound.ok) return bound;
  // Whoever may bring a draft could also put any form into it.
  for (const [node, values] of brought === undefined ? bound.value : []) {
    const sent = sentAmong(values, memberOf(rawArguments(rawBody), node), given);
    const refusal = checkBlockForm(node, sent, () => {
      const plan = planDag(dag, find.function, find.dag);
      return plan.ok ? plan.value.get(node) : undefined;
    });
    if (refusal !== undefined) return fail({ ...refusal, node });
  }
  const target = { kind: 'dag', dag } as const;
  const level = levelOfRun(find, target, options.consistency ?? given?.consistency);
  if (!level.ok) return level;
  const request = requestOf(target, bound.value, options, level.value);
  if (given === undefined) return succeed(request);
  return succeed({
    ...withEarlierRun(request, given),
    given: given.given,
    only: given.only,
    arguments: new Map([...given.unused, ...bound.value]),
  });
};

const bindFunction: Bind = (catalog, name, rawBody, options, brought, given) => {
  const find = catalog.lookup(brought);
  const definition = find.function(name) ?? catalog.functions.find(name);
  if (definition === undefined) {
    const detail = `No function is called ${name}. PUT /api/v1/functions/${name} first.`;
    return fail(
      catalog.functions.damageOf(name) ?? { type: 'function-not-found', detail, function: name },
    );
  }
  const bound = bindFunctionArguments(
    definition,
    withActionParameters(definition, given === undefined ? rawArguments(rawBody) : given.arguments),
  );
  if (!bound.ok) return bound;
  const values = brought === undefined ? bound.value.get(definition.name) : undefined;
  const sent = values && sentAmong(values, rawArguments(rawBody), given);
  const refusal = sent && checkBlockForm(name, sent, () => plannedFunction(definition));
  if (refusal !== undefined) return fail(refusal);
  const target = { kind: 'function', name: definition.name } as const;
  const level = levelOfRun(find, target, options.consistency ?? given?.consistency);
  if (!level.ok) return level;
  const request = requestOf(target, bound.value, options, level.value);
  return succeed(given === undefined ? request : withEarlierRun(request, given));
};

export const bindTarget = { dag: bindDag, function: bindFunction } as const;
