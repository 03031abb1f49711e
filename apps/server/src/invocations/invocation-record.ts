/**
 * What the server remembers of an invocation, its answer, and its record for the history. Values stay the
 * JSON text they came as.
 */
import {
  type ConsistencyLevel,
  type Dag,
  type FunctionName,
  type InvocationId,
  type NodeId,
  sinksOf,
} from '@stormglass/core';
import type { Argument, ArgumentMap, InvocationAnswer } from '@stormglass/runtime';
import type { Program } from '../catalog/program.ts';
import type { InvocationOutcome } from '../cluster-port.ts';
import type { RunRecord } from '../history/run-record.ts';
import { problemOf } from '../http/problem-document.ts';

export type InvocationTarget =
  | { readonly kind: 'dag'; readonly dag: Dag }
  | { readonly kind: 'function'; readonly name: FunctionName };

export interface InvocationRecord {
  readonly id: InvocationId;
  readonly ordinal: RunRecord['ordinal'];
  readonly firstBlock: RunRecord['firstBlock'];
  readonly program: Program;
  /** `undefined` where an earlier release ran it. */
  readonly arguments: ArgumentMap | undefined;
  /** The DAG or function as it was when it was invoked. */
  readonly target: InvocationTarget;
  readonly consistency: ConsistencyLevel;
  /** Milliseconds since 1970. */
  readonly startedAtMs: number;
  readonly traced: boolean;
  /** Characters of JSON text that arguments and outcome hold. */
  readonly weight: number;
  readonly outcome?: InvocationOutcome | undefined;
}

export type InvocationStatusName = 'running' | 'succeeded' | 'failed' | 'cancelled';

export function statusOf({ outcome }: InvocationRecord): InvocationStatusName {
  if (outcome === undefined) return 'running';
  if (outcome.ok) return 'succeeded';
  return outcome.failure.type === 'cancelled' ? 'cancelled' : 'failed';
}

const MICROSECONDS_PER_MILLISECOND = 1_000;

type Output = Pick<RunRecord, 'outputField' | 'output'>;
const NO_OUTPUT: Output = { outputField: '', output: '' };

/**
 * `"result"` with one sink, `"results"` always with several; a sink that returned nothing has no
 * field.
 */
function resultOf(
  sinks: readonly NodeId[],
  outcome: Pick<InvocationOutcome & { ok: true }, 'results'>,
): Output {
  const [only] = sinks;
  if (sinks.length === 1 && only !== undefined) {
    const value = outcome.results.get(only);
    return value === undefined ? NO_OUTPUT : { outputField: 'result', output: value };
  }
  const fields: string[] = [];
  for (const sink of sinks) {
    const value = outcome.results.get(sink);
    if (value !== undefined) fields.push(`${JSON.stringify(sink)}:${value}`);
  }
  return { outputField: 'results', output: `{${fields.join(',')}}` };
}

const sinksOfTarget = (target: InvocationTarget): readonly NodeId[] =>
  target.kind === 'dag' ? sinksOf(target.dag) : [target.name];

const durationMs = (outcome: Pick<InvocationOutcome, 'durationUs'>): number =>
  outcome.durationUs / MICROSECONDS_PER_MILLISECOND;

function answerText(
  head: { readonly id: InvocationId; readonly consistency: ConsistencyLevel },
  sinks: readonly NodeId[],
  outcome: Omit<InvocationOutcome & { ok: true }, 'ok'>,
): string {
  const { outputField, output } = resultOf(sinks, outcome);
  return (
    `{"invocation":"${head.id}",${outputField === '' ? '' : `"${outputField}":${output},`}` +
    `"consistency":"${head.consistency}","durationMs":${durationMs(outcome)},` +
    `"attempts":${outcome.attempts},"session":${JSON.stringify(outcome.sessionToken)}}`
  );
}

/** The answer to a POST whose invocation succeeded. */
export const resultText = (
  record: InvocationRecord,
  outcome: InvocationOutcome & { ok: true },
): string => answerText(record, sinksOfTarget(record.target), outcome);

/** The same answer as it was kept, whatever has become of the DAG and the record since. */
export const keptText = (answer: InvocationAnswer): string =>
  answerText(
    { id: answer.invocation, consistency: answer.consistency },
    [...answer.results.keys()],
    answer,
  );

function parametersText(parameters: ReadonlyMap<string, Argument> | undefined): string {
  let text = '';
  for (const [name, argument] of parameters ?? []) {
    const value = 'ref' in argument ? `{"$ref":${JSON.stringify(argument.ref)}}` : argument.value;
    text += `${text === '' ? '' : ','}"${name}":${value}`;
  }
  return `{${text}}`;
}

/** As the request had them. Names of nodes and parameters need no escaping. */
function argumentsText({ target, arguments: args }: InvocationRecord): string {
  if (args === undefined) return '';
  if (target.kind === 'function') return parametersText(args.values().next().value);
  let text = '';
  for (const [node, parameters] of args) {
    if (parameters.size > 0)
      text += `${text === '' ? '' : ','}"${node}":${parametersText(parameters)}`;
  }
  return `{${text}}`;
}

function outputOf(outcome: InvocationOutcome | undefined): Output {
  if (outcome === undefined) return NO_OUTPUT;
  if (outcome.ok) return resultOf([...outcome.results.keys()], outcome);
  return { outputField: 'error', output: JSON.stringify(problemOf(outcome.failure)) };
}

export function runOf(record: InvocationRecord, isAccepted = false): RunRecord {
  const { outcome } = record;
  const { outputField, output } = outputOf(outcome);
  return {
    id: record.id,
    ordinal: record.ordinal,
    program: record.program,
    consistency: record.consistency,
    status: statusOf(record),
    startedAtMs: record.startedAtMs,
    durationUs: outcome?.durationUs ?? 0,
    attempts: outcome?.attempts ?? 1,
    workers: outcome?.workers ?? [],
    isTraced: record.traced,
    isAccepted,
    firstBlock: record.firstBlock,
    arguments: argumentsText(record),
    outputField,
    output,
    session: outcome?.ok === true ? outcome.sessionToken : '',
  };
}

/** Characters of JSON text. */
export function lengthOfArguments(args: ArgumentMap | undefined): number {
  let length = 0;
  for (const parameters of args?.values() ?? []) {
    for (const argument of parameters.values())
      if ('value' in argument) length += argument.value.length;
  }
  return length;
}
