/**
 * Fills the open ports of a function or DAG: the parameters that no edge fills. One value fills all ports of
 * its name.
 */
import type { InvocationTarget } from '../protocol/program.ts';
import { lengthOfArguments } from '../runs/invocation-record.ts';
import type { BoundRequest } from '../runs/bound-request.ts';
import {
  type ConsistencyLevel,
  eventFunctionOf,
  fail,
  type Failure,
  type FunctionDefinition,
  hasDefault,
  isBlockForm,
  type NodeId,
  planDag,
  plannedFunction,
  type PlannedNode,
  type Result,
  succeed,
  utf8BytesOf,
} from '@stormglass/core';
import type { Argument, ArgumentMap } from '@stormglass/runtime';
import { type Catalog, notFound } from '../catalog/catalog.ts';
import type { Lookup } from '../catalog/invoked-names.ts';
import { levelOfRun } from '../catalog/level-of-run.ts';
import { typedValueOf } from './typed-ports.ts';

export interface Port {
  readonly node: NodeId;
  readonly planned: PlannedNode;
  readonly name: string;
  readonly required: boolean;
  /** Set if the port receives a function's event: for a Lambda handler, or a function behind an adapter. */
  readonly eventOf: FunctionDefinition | undefined;
  /** The trigger's own value, which wins over the caller's. */
  readonly fixed: Argument | undefined;
  /** Whether the port already has a value that the caller may not replace, or belongs to a block. */
  readonly isClosed?: true;
}

export interface OpenPorts {
  readonly target: InvocationTarget;
  readonly ports: readonly Port[];
  readonly find: Lookup;
}

/** The value of a port as JSON text, or its argument; `undefined` if the caller has none. */
export type PortValues = (port: Port) => string | Argument | undefined;

type FixedArguments = (node: NodeId, parameter: string) => Argument | undefined;

function nodesOf(find: Lookup, target: InvocationTarget): Result<Iterable<PlannedNode>> {
  if (target.kind === 'dag') {
    const plan = planDag(target.dag, find.function, find.dag);
    return plan.ok ? succeed(plan.value.values()) : plan;
  }
  const definition = find.function(target.name);
  return definition === undefined
    ? fail(notFound('function', target.name))
    : succeed([plannedFunction(definition)]);
}

/** Fails if a DAG no longer fits its functions. */
export function openPortsOf(
  find: Lookup,
  target: InvocationTarget,
  fixedOf?: FixedArguments,
): Result<OpenPorts> {
  const nodes = nodesOf(find, target);
  if (!nodes.ok) return nodes;
  const ports: Port[] = [];
  for (const planned of nodes.value) {
    const { id: node, parameters, fromEdges } = planned;
    for (const { name, required } of parameters) {
      if (fromEdges.has(name)) continue;
      const fixed = fixedOf?.(node, name);
      ports.push({
        node,
        planned,
        name,
        required: required && !hasDefault(planned.node, name),
        eventOf: eventFunctionOf(planned, name),
        fixed,
        ...(fixed === undefined && isBlockForm(planned, name) && { isClosed: true }),
      });
    }
  }
  return succeed({ target, ports, find });
}

/**
 * A body grows when it is escaped, and is copied to each port that gets it. A message to a worker is limited
 * to 64 MB.
 */
export const ARGUMENTS_BYTES_MAX = 40 * 1024 * 1024;

export const ARGUMENTS_TOO_LARGE: Failure = {
  type: 'body-too-large',
  detail: 'As JSON, the arguments from this request would take more than 40 MB. Send it in parts.',
};

const BYTES_PER_CHARACTER_MAX = 3;

function isTooLarge(args: ArgumentMap): boolean {
  if (lengthOfArguments(args) * BYTES_PER_CHARACTER_MAX <= ARGUMENTS_BYTES_MAX) return false;
  let bytes = 0;
  for (const argument of args.values().flatMap((parameters) => parameters.values())) {
    if ('value' in argument) bytes += utf8BytesOf(argument.value);
    if (bytes > ARGUMENTS_BYTES_MAX) return true;
  }
  return false;
}

/** A caller's value is always data, even if it looks like `{"$ref": key}`. */
export function fillPorts(
  { target, ports, find }: OpenPorts,
  valueOf: PortValues,
  options: {
    readonly consistency?: ConsistencyLevel | undefined;
    readonly trigger?: string | undefined;
    /** The values are those of an endpoint's request, and get the types of their ports. */
    readonly isOfRequest?: boolean;
  } = {},
): Result<BoundRequest> {
  const args: ArgumentMap = new Map();
  if (target.kind === 'function') args.set(target.name, new Map());
  for (const port of ports) {
    const { node, name, required, fixed, isClosed = false } = port;
    const sent = fixed === undefined && !isClosed ? valueOf(port) : undefined;
    const typed =
      options.isOfRequest === true && typeof sent === 'string'
        ? typedValueOf(port, sent)
        : undefined;
    if (typed?.ok === false) return typed;
    const value = typed === undefined ? sent : typed.value;
    const argument = typeof value === 'string' ? { value } : (value ?? fixed);
    if (argument !== undefined)
      args.set(node, (args.get(node) ?? new Map<string, Argument>()).set(name, argument));
    else if (required && isClosed) {
      const detail = `${node} needs a value for ${name}, and the endpoint has closed that port.`;
      return fail({ type: 'parameter-bound-twice', detail, node, parameter: name });
    } else if (required) {
      const detail = `${node} needs a value for ${name}.`;
      return fail({ type: 'missing-argument', detail, node, parameter: name });
    }
  }
  if (isTooLarge(args)) return fail(ARGUMENTS_TOO_LARGE);
  const dag = target.kind === 'dag' ? target.dag : undefined;
  const level = levelOfRun(find, target, options.consistency);
  if (!level.ok) return level;
  return succeed({
    target,
    arguments: args,
    consistency: level.value,
    timeoutMs: dag?.timeoutMs,
    trace: true,
    trigger: options.trigger,
  });
}

export function bindPorts(
  catalog: Catalog,
  target: InvocationTarget,
  valueOf: PortValues,
): Result<BoundRequest> {
  const open = openPortsOf(catalog.lookup(), target);
  return open.ok ? fillPorts(open.value, valueOf) : open;
}

/**
 * @param values JSON text by port. A value without a port is refused, because the target may just have
 * changed.
 */
export function bindValues(
  catalog: Catalog,
  target: InvocationTarget,
  values: ReadonlyMap<string, string>,
): Result<BoundRequest> {
  const unused = new Set(values.keys());
  const bound = bindPorts(catalog, target, ({ name }) => {
    unused.delete(name);
    return values.get(name);
  });
  const [parameter] = unused;
  if (!bound.ok || parameter === undefined) return bound;
  const name = target.kind === 'dag' ? target.dag.name : target.name;
  const detail = `${name} has no parameter ${parameter}.`;
  return fail({ type: 'unknown-parameter', detail, parameter });
}
