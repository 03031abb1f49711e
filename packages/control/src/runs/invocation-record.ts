/**
 * The server's in-memory record of an invocation, and its conversion for the history. Values stay JSON
 * text.
 */
import { type EmittedEvent, problemOf } from '@stormglass/contract';
import type { AcceptedInvocation } from '../protocol/accepted-records.ts';
import { mayBeRedelivered } from '../protocol/delivery-key.ts';
import { type InvocationTarget, type Program, withInvoked } from '../protocol/program.ts';
import { NOT_KEPT, type RunRecord } from '../protocol/run-record.ts';
import {
  type ConsistencyLevel,
  type Failure,
  type InvocationId,
  MAIN_SPACE,
  type SpaceId,
} from '@stormglass/core';
import type { Argument, ArgumentMap, InvocationAnswer } from '@stormglass/runtime';

/** The maximum number of ended invocations kept in memory when there is no history. */
export const INVOCATIONS_RETAINED_MAX = 10_000;
/** Characters of JSON text over all retained arguments and results. */
export const RESULT_CHARACTERS_RETAINED_MAX = 64 * 1024 * 1024;

export interface InvocationRecord {
  readonly id: InvocationId;
  readonly ordinal: RunRecord['ordinal'];
  readonly firstBlock: RunRecord['firstBlock'];
  readonly program: Program;
  /** `undefined` if the invocation was recovered from a record without arguments. */
  readonly arguments: ArgumentMap | undefined;
  readonly lacksArguments?: RunRecord['lacksArguments'];
  /** The DAG or function as it was when it was invoked. */
  readonly target: InvocationTarget;
  readonly name?: RunRecord['name'];
  readonly trigger: RunRecord['trigger'];
  readonly note?: AcceptedInvocation['note'];
  readonly related?: RunRecord['related'];
  readonly moves?: RunRecord['moves'];
  readonly draft?: RunRecord['draft'];
  readonly isDryRun?: RunRecord['isDryRun'];
  readonly consistency: ConsistencyLevel;
  /** Milliseconds since 1970. */
  readonly startedAtMs: number;
  readonly nominalStartMs?: RunRecord['nominalStartMs'];
  /** The secret from which the run's UUIDs and random numbers are derived. No route may return it. */
  readonly seed?: string | undefined;
  /** The encrypted seed, for the history. */
  readonly keptSeed?: string | undefined;
  readonly sealedResult?: RunRecord['sealedResult'];
  readonly traced: boolean;
  /** Characters of JSON text that arguments and answer hold. */
  readonly weight: number;
  /** `undefined` until the invocation ends. The session token in the answer is signed. */
  readonly answer: InvocationAnswer | undefined;
  /**
   * Whether a request with the same idempotency key ran first on another machine. This run then had no
   * effect, and has that request's answer. It is kept only if its id was returned in a 202.
   */
  readonly isDuplicate: boolean;
  readonly retry?: RunRecord['retry'];
  readonly heldBy?: RunRecord['heldBy'];
  readonly isOnHold?: RunRecord['isOnHold'];
  /** The restarts before the last checkpoint: all attempts except the first of each segment. */
  readonly restarts?: number | undefined;
  /** The versions that earlier segments have called through `cloud.invoke`. */
  readonly invoked?: InvocationAnswer['invoked'];
  readonly times?: AcceptedInvocation['times'];
  readonly wasAwaited?: RunRecord['wasAwaited'];
}

/** Assigned when an invocation arrives. An accepted invocation keeps it across a restart. */
export type Arrival = Pick<
  InvocationRecord,
  'id' | 'startedAtMs' | 'ordinal' | 'program' | 'firstBlock' | 'seed'
>;

/** The fields of a run that say whose work it does. */
export type RunOrigin = Pick<
  InvocationRecord,
  | 'id'
  | 'program'
  | 'target'
  | 'arguments'
  | 'related'
  | 'isDryRun'
  | 'startedAtMs'
  | 'nominalStartMs'
>;

export const BUG: Failure = {
  type: 'internal',
  detail: "An internal error occurred in this invocation; see the server's log. Please report it.",
};

/** The answer of an invocation that failed before any attempt. */
export const failedAnswer = (
  { id, consistency }: Pick<InvocationRecord, 'id' | 'consistency'>,
  failure: Failure,
): InvocationAnswer => ({
  invocation: id,
  consistency,
  attempts: 0,
  durationUs: 0,
  results: new Map(),
  sessionToken: '',
  failure,
});

/**
 * Replaces a successful answer that storage has no record of. Unlike `unavailable`, it does not restart the
 * run.
 */
export const ANSWER_LOST: Failure = {
  type: 'internal',
  detail: 'It ended, but its answer was lost with the controller. Check what it wrote.',
  mayHaveSucceeded: true,
};

/** Whether the failure only stands in for an answer that is gone. */
export const mayHaveSucceeded = (failure: Failure): boolean =>
  failure.type === 'answer-not-kept' || failure.mayHaveSucceeded === true;

/**
 * The failure of a run as its waiting caller receives it. The run ends with that failure.
 * @param isVoid the run has neither committed nor sent anything
 */
export type FailureOfCall = (failure: Failure, isVoid: boolean) => Failure;

export const withFailureOfCall = <Answer extends InvocationAnswer>(
  answer: Answer,
  failureOf: FailureOfCall | undefined,
): Answer =>
  answer.failure === undefined || failureOf === undefined
    ? answer
    : { ...answer, failure: failureOf(answer.failure, answer.isVoid === true) };

export type InvocationStatusName = 'running' | 'succeeded' | 'failed' | 'cancelled';

function endOf({ failure }: InvocationAnswer): Exclude<InvocationStatusName, 'running'> {
  if (failure === undefined) return 'succeeded';
  return failure.type === 'cancelled' ? 'cancelled' : 'failed';
}

export const statusOf = ({ answer }: InvocationRecord): InvocationStatusName =>
  answer === undefined ? 'running' : endOf(answer);

/** The last event of a run that ended outside a scheduler. */
export function finishedEvent(
  id: InvocationId,
  space: SpaceId,
  answer: InvocationAnswer,
): Extract<EmittedEvent, { kind: 'invocation.finished' }> {
  const { failure, durationUs, attempts } = answer;
  return {
    kind: 'invocation.finished',
    space: space === MAIN_SPACE ? undefined : space,
    invocation: id,
    status: endOf(answer),
    durationUs,
    attempts,
    ...(failure && {
      heardFrom: [],
      error: { type: failure.type, detail: failure.detail, node: failure.node },
    }),
  };
}

type Output = Pick<RunRecord, 'outputField' | 'output' | 'onlySink'>;
const NO_OUTPUT: Output = { outputField: '', output: [] };

/** Small results are joined into pieces of up to this many characters. */
const JOINED_RESULT_LENGTH_MAX = 64 * 1024;

/**
 * `error` for a failure, `result` if one sink has succeeded, else `results`. Undefined results are left out.
 */
export function outputOf({ failure, results, hasOtherSinks = false }: InvocationAnswer): Output {
  if (failure !== undefined)
    return { outputField: 'error', output: [JSON.stringify(problemOf(failure))] };
  if (results.size <= 1) {
    const [onlySink, value] = results.entries().next().value ?? [];
    if (value !== undefined)
      return { outputField: 'result', output: [value], ...(hasOtherSinks && { onlySink }) };
    if (!hasOtherSinks) return NO_OUTPUT;
  }
  const output: string[] = [];
  let text = '{';
  let separator = '';
  for (const [sink, value] of results) {
    if (value === undefined) continue;
    text += `${separator}${JSON.stringify(sink)}:`;
    separator = ',';
    if (text.length + value.length <= JOINED_RESULT_LENGTH_MAX) text += value;
    else {
      output.push(text, value);
      text = '';
    }
  }
  output.push(`${text}}`);
  return { outputField: 'results', output };
}

/** Adds the field `results` beside `result` if only one of several sinks succeeded. */
export const resultsBeside = ({ onlySink, output }: Output): readonly string[] =>
  onlySink === undefined ? [] : [`,"results":{"${onlySink}":`, ...output, '}'];

/** The run itself reads the value of a change, so the history has a reference in its place. */
function referenceText({ ref, change }: Extract<Argument, { ref: string }>): string {
  const reference = `{"$ref":${JSON.stringify(ref)}}`;
  return change === undefined ? reference : `${change.slice(0, -1)},"value":${reference}}`;
}

/** The history's spelling of a caller's `{"$ref": …}`, which a rerun must not take for a reference. */
export const REF_OF_DATA = String.raw`{"\u0024ref":`;

const withoutReferences = (value: string): string =>
  value.length > SEARCHED_LENGTH_MAX ? value : value.replaceAll('{"$ref":', () => REF_OF_DATA);

function parametersText(parameters: ReadonlyMap<string, Argument> | undefined): string {
  let text = '';
  for (const [name, argument] of parameters ?? []) {
    const value = 'ref' in argument ? referenceText(argument) : withoutReferences(argument.value);
    text += `${text === '' ? '' : ','}"${name}":${value}`;
  }
  return `{${text}}`;
}

/** The arguments as JSON, in the shape of the request. Node and parameter names need no escaping. */
export function argumentsText({
  target,
  arguments: args,
}: Pick<InvocationRecord, 'target' | 'arguments'>): string {
  if (args === undefined) return '';
  if (target.kind === 'function') return parametersText(args.values().next().value);
  let text = '';
  for (const [node, parameters] of args) {
    if (parameters.size > 0)
      text += `${text === '' ? '' : ','}"${node}":${parametersText(parameters)}`;
  }
  return `{${text}}`;
}

function timesOf(
  { queuedMs = 0, workedMs = Infinity }: NonNullable<InvocationRecord['times']>,
  durationUs: number,
): Pick<RunRecord, 'queuedMs' | 'waitedMs'> {
  const waitedMs = Math.floor(durationUs / 1_000 - workedMs);
  return { ...(queuedMs > 0 && { queuedMs }), ...(waitedMs > 0 && { waitedMs }) };
}

/**
 * Only a retry that may compete with a redelivery needs the delivery key. Other runs drop it, which saves
 * space in the history.
 */
function relatedToKeep({ related, answer }: InvocationRecord): RunRecord['related'] {
  if (related?.deliveryKey === undefined || answer === undefined) return related;
  if (mayBeRedelivered(related.deliveryKey, answer)) return related;
  const { deliveryKey: _deliveryKey, ...rest } = related;
  return Object.keys(rest).length === 0 ? undefined : rest;
}

/**
 * @param isAccepted by default whether the record has `times`, which an accepted run has after its first
 * answer
 */
export function runOf(
  record: InvocationRecord,
  isAccepted = record.times !== undefined,
): RunRecord {
  const { answer } = record;
  const args = argumentsText(record);
  const { outputField, output, onlySink } = answer === undefined ? NO_OUTPUT : outputOf(answer);
  return {
    id: record.id,
    ordinal: record.ordinal,
    program: withInvoked(record.program, answer?.invoked ?? record.invoked),
    ...(record.name !== undefined && { name: record.name }),
    trigger: record.trigger,
    startedBy: record.note?.by,
    related: relatedToKeep(record),
    ...(record.moves && { moves: record.moves }),
    draft: record.draft,
    isDryRun: record.isDryRun,
    consistency: record.consistency,
    status: statusOf(record),
    startedAtMs: record.startedAtMs,
    ...(record.nominalStartMs !== undefined && { nominalStartMs: record.nominalStartMs }),
    ...(answer?.usedSeed && { seed: record.keptSeed }),
    durationUs: answer?.durationUs ?? 0,
    ...(record.times && timesOf(record.times, answer?.durationUs ?? 0)),
    attempts: answer?.attempts ?? Math.max(1, record.retry?.attempts ?? 0) + (record.restarts ?? 0),
    workers: answer?.workers ?? [],
    isTraced: record.traced,
    isAccepted,
    ...(record.wasAwaited !== undefined && { wasAwaited: record.wasAwaited }),
    firstBlock: record.firstBlock,
    arguments: args,
    ...((answer?.failure !== undefined || mayHaveStandIn(args)) && {
      lacksArguments: record.lacksArguments,
    }),
    outputField,
    output,
    ...(onlySink !== undefined && { onlySink }),
    ...(record.sealedResult !== undefined && { sealedResult: record.sealedResult }),
    session: answer?.sessionToken ?? '',
    retry: answer === undefined ? record.retry : undefined,
    heldBy: record.heldBy,
    ...(record.isOnHold === true && { isOnHold: true }),
  };
}

/** A search of longer text would first copy it whole, while other requests wait. */
const SEARCHED_LENGTH_MAX = 256 * 1024;

const mayHaveStandIn = (args: string): boolean =>
  args.length > SEARCHED_LENGTH_MAX || args.includes(NOT_KEPT);

/** Characters of JSON text. */
export function lengthOfArguments(args: ArgumentMap | undefined): number {
  let length = 0;
  for (const parameters of args?.values() ?? []) {
    for (const argument of parameters.values())
      if ('value' in argument) length += argument.value.length;
  }
  return length;
}

export function mapArguments(
  args: ArgumentMap,
  change: (json: string, parameter: string) => string,
): ArgumentMap {
  const changed: ArgumentMap = new Map();
  for (const [node, parameters] of args) {
    const entries: typeof parameters = new Map();
    for (const [name, one] of parameters)
      entries.set(name, 'ref' in one ? one : { ...one, value: change(one.value, name) });
    changed.set(node, entries);
  }
  return changed;
}
