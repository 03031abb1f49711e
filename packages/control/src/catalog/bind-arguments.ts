/**
 * Binds a request's arguments to the parameters of the functions registered now. Each argument becomes JSON
 * text, or a reference to the key from which it is read.
 */
import { isReference, shown } from '../service/json-values.ts';
import {
  calleeOf,
  type Dag,
  fail,
  type Failure,
  formOf,
  type FunctionDefinition,
  type FunctionName,
  hasDefault,
  isKey,
  KEY_LENGTH_MAX,
  type NodeId,
  parameterOf,
  planDag,
  plannedFunction,
  type PlannedNode,
  type Result,
  succeed,
} from '@stormglass/core';
import type { Argument, ArgumentMap } from '@stormglass/runtime';

type FindFunction = (name: FunctionName) => FunctionDefinition | undefined;

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const invalid = (detail: string, node: NodeId, parameter: string): Failure => ({
  type: 'invalid-request',
  detail,
  node,
  parameter,
});

/** @param value JSON text, or an unvalidated `{"$ref": …}` */
function toArgument(value: unknown, node: NodeId, parameter: string): Result<Argument> {
  if (typeof value === 'string') return succeed({ value });
  const key = isReference(value) ? value.$ref : undefined;
  if (typeof key === 'string' && isKey(key)) return succeed({ ref: key });
  const wanted = `a key of 1 to ${KEY_LENGTH_MAX} well-formed characters`;
  const detail = `"$ref" of ${node}.${parameter} takes ${wanted}, got ${shown(key)}.`;
  return fail(invalid(detail, node, parameter));
}

const EMPTY: ReadonlyMap<string, Argument> = new Map();

/**
 * If the function's form was only guessed and the caller names a parameter from its source, suggests ports.
 */
function formHintOf({ definition }: PlannedNode, parameter: string): string {
  if (definition?.isHandler !== true || definition.form !== undefined) return '';
  return /^(?:context|ctx|req|data)$/u.test(parameter) && definition.source.includes(parameter)
    ? ` It runs in the form ${formOf(definition)}. To call it by its parameters' names, save it with "form": "ports".`
    : '';
}

function bindNode(node: PlannedNode, input: unknown): Result<ReadonlyMap<string, Argument>> {
  const { id, parameters, fromEdges } = node;
  const bound = input === undefined ? EMPTY : new Map<string, Argument>();
  for (const [parameter, value] of isRecord(input) ? Object.entries(input) : []) {
    // MessagePack can encode `undefined`, which counts as absent.
    if (value === undefined) continue;
    if (parameterOf(node, parameter) === undefined) {
      const known = parameters.map(({ name }) => name).join(', ') || 'none';
      const detail = `${calleeOf(node.node)} has no parameter ${shown(parameter)}; it takes: ${known}.${formHintOf(node, parameter)}`;
      return fail({ type: 'unknown-parameter', detail, node: id, parameter });
    }
    if (fromEdges.has(parameter)) {
      const detail =
        `${parameter} of ${id} already gets its value from an edge. Leave the argument out, ` +
        'or remove the edge.';
      return fail({ type: 'parameter-bound-twice', detail, node: id, parameter });
    }
    const argument = toArgument(value, id, parameter);
    if (!argument.ok) return argument;
    if (bound instanceof Map) bound.set(parameter, argument.value);
  }
  for (const { name, required } of parameters) {
    if (!required || fromEdges.has(name) || bound.has(name) || hasDefault(node.node, name))
      continue;
    const detail =
      `${id} needs a value for ${name}. ` +
      `Add it to "arguments"${fromEdges.size > 0 ? ', or draw an edge into it' : ''}.`;
    return fail({ type: 'missing-argument', detail, node: id, parameter: name });
  }
  return succeed(bound);
}

/**
 * `input` is node → parameter → value as `readBody` makes it, `__proto__` being a name like any
 * other.
 */
export function bindDagArguments(
  dag: Dag,
  input: unknown,
  findFunction: FindFunction,
  findDag?: (name: string) => Dag | undefined,
  given?: Pick<ReadonlySet<NodeId>, 'has'>,
): Result<ArgumentMap> {
  const plan = planDag(dag, findFunction, findDag);
  if (!plan.ok) return plan;
  const entries = isRecord(input) ? Object.entries(input) : [];
  const unknownNode = entries.find(([id]) => !plan.value.has(id));
  if (unknownNode !== undefined) {
    const detail =
      `"arguments" names the node ${shown(unknownNode[0])}, which ${dag.name} does not have; ` +
      `its nodes are ${dag.nodes.map(({ id }) => id).join(', ')}.`;
    return fail({ type: 'unknown-node', detail, node: unknownNode[0] });
  }
  const byNode = new Map(entries);
  const map: ArgumentMap = new Map();
  for (const node of plan.value.values()) {
    const bound = bindNode(node, byNode.get(node.id));
    // A node whose outcome is given is not called.
    if (!bound.ok && bound.failure.type === 'missing-argument' && given?.has(node.id) === true)
      continue;
    if (!bound.ok) return bound;
    if (bound.value.size > 0) map.set(node.id, new Map(bound.value));
  }
  return succeed(map);
}

/** `input` is parameter → value; the function is the one node of its DAG. */
export function bindFunctionArguments(
  definition: FunctionDefinition,
  input: unknown,
): Result<ArgumentMap> {
  const bound = bindNode(plannedFunction(definition), input);
  return bound.ok ? succeed(new Map([[definition.name, new Map(bound.value)]])) : bound;
}

/**
 * An OpenWhisk action accepts any parameters. Those without their own port are collected in its first port.
 */
export function withActionParameters(
  { runsAs, parameters }: FunctionDefinition,
  input: unknown,
): unknown {
  const whole = parameters[0]?.name ?? '';
  if (runsAs !== 'openwhisk' || !isRecord(input) || Object.hasOwn(input, whole)) return input;
  const isLoose = ([name, value]: readonly [string, unknown]): boolean =>
    typeof value === 'string' && !parameters.some((parameter) => parameter.name === name);
  const entries = Object.entries(input);
  const fields = entries
    .filter(isLoose)
    .map(([name, text]) => `${JSON.stringify(name)}:${String(text)}`);
  return Object.fromEntries([
    ...entries.filter((entry) => !isLoose(entry)),
    [whole, `{${fields.join()}}`],
  ]);
}
