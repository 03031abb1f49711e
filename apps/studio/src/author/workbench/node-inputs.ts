/** The inputs of one node: what a run gave it, what was typed over that, and the arguments to send. Pure. */
import type { NodeRun } from '@stormglass/contract';
import {
  type DagEdge,
  hasDefault,
  isErrorEdge,
  type NodeId,
  type Parameter,
  parseJsonText,
  takenEdges,
} from '@stormglass/core';
import type { Texts } from '../../base/document/run-form-store.ts';
import { reusableArguments } from '../../base/run/again/fill-form.ts';
import { reusableData } from '../../base/run/form/hidden-inputs.ts';
import { readTyped } from '../../base/run/form/invocation-form.ts';
import { editorText, inputError } from '../inputs/input-text.ts';
import type { Place } from './place.ts';

export interface RunInputs {
  /** Parameter → the whole value, as its editor shows it. */
  readonly texts: Texts;
  /** Parameter → the beginning of a value of which the run has kept no more. */
  readonly truncated: Texts;
}

export const NO_INPUTS: RunInputs = { texts: new Map(), truncated: new Map() };

const entriesOf = (value: unknown): ReadonlyMap<string, unknown> =>
  new Map(typeof value === 'object' && value !== null ? Object.entries(value) : []);

/**
 * The arguments that a node had in a run. The request has those that it brought in full, even if the run
 * has no trace; the trace has all, but only the beginning of long ones.
 */
export function inputsOfRun(
  record: Parameters<typeof reusableArguments>[0],
  node: NodeId,
  ran: Pick<NodeRun, 'arguments'> | undefined,
): RunInputs {
  const request = entriesOf(reusableArguments(record));
  // The request has nothing for a nested call.
  const given =
    record.dag === undefined && !node.includes('/') ? request : entriesOf(request.get(node));
  const texts = new Map([...given].map(([name, value]) => [name, editorText(value)]));
  const truncated = new Map<string, string>();
  for (const [name, text] of Object.entries(ran?.arguments ?? {})) {
    if (texts.has(name)) continue;
    const parsed = parseJsonText(text);
    const value = parsed.ok ? reusableData(parsed.value) : undefined;
    if (value !== undefined) texts.set(name, editorText(value));
    else if (!parsed.ok) truncated.set(name, text);
  }
  return { texts, truncated };
}

/**
 * The values that the lines into a node would bring, by port. A line counts whatever its condition says,
 * since the user wants to try this node.
 * @param results for each line, the JSON text of its node's result, if that is known
 */
export function inputsAlong(
  lines: readonly DagEdge[],
  results: readonly (string | undefined)[],
): Texts {
  const brought = lines.flatMap((line, at) => {
    const [{ parameter }, value] = [line, results[at]];
    if (parameter === undefined || isErrorEdge(line) || !parseJsonText(value ?? '').ok) return [];
    const edge = { ...line, when: undefined };
    const taken = takenEdges([edge], { status: 'returned', value });
    const parsed = parseJsonText((taken.ok ? taken.value.get(edge) : undefined) ?? '');
    const part = parsed.ok ? reusableData(parsed.value) : undefined;
    return part === undefined ? [] : [[parameter, editorText(part)] as const];
  });
  // The first line into a port counts.
  return new Map(brought.toReversed());
}

/**
 * A run's inputs for the node as it is drawn now. A fixed value is the node's present one, and a port that
 * the run has not filled gets what stands beside the node.
 * @param given the ports that the run's request has filled
 */
export function inputsAt(
  { node, edges }: Pick<Place, 'node' | 'edges'>,
  { texts, truncated }: RunInputs,
  given: readonly string[],
  beside: Texts,
): RunInputs {
  const hasLine = (port: string) =>
    edges.some(({ to, parameter }) => to === node.id && parameter === port);
  const counts = ([port]: readonly [string, string]) =>
    given.includes(port) ? !beside.has(port) : hasLine(port) || !hasDefault(node, port);
  const cut = new Map([...truncated].filter(counts));
  const filled = [...beside].filter(([port]) => !cut.has(port));
  return { texts: new Map([...filled, ...[...texts].filter(counts)]), truncated: cut };
}

/** Typed texts replace a run's values, also truncated ones. */
export const withEdits = ({ texts, truncated }: RunInputs, edits: Texts): RunInputs => ({
  texts: new Map([...texts, ...edits]),
  truncated: new Map([...truncated].filter(([name]) => !edits.has(name))),
});

export interface ReadInputs {
  /** Parameter → value, for the inputs that can be sent. */
  readonly values: ReadonlyMap<string, unknown>;
  /** Parameter → why it stops the run. */
  readonly errors: Texts;
}

/** @param defaults the node's fixed values, which count for an empty input */
export function readInputs(
  ports: readonly Parameter[],
  { texts, truncated }: RunInputs,
  defaults: ReadonlyMap<string, unknown>,
): ReadInputs {
  const values = new Map<string, unknown>();
  const errors = new Map<string, string>();
  for (const { name, required } of ports) {
    const text = texts.get(name) ?? '';
    const typed = readTyped(text);
    const error = truncated.has(name) ? 'A truncated value is never sent.' : inputError(text);
    if (error !== undefined) errors.set(name, error);
    else if (typed.kind === 'reference') values.set(name, { $ref: typed.key });
    else if ('value' in typed) values.set(name, typed.value);
    else if (defaults.has(name)) values.set(name, defaults.get(name));
    else if (required) errors.set(name, `${name} needs a value.`);
  }
  return { values, errors };
}
