/**
 * The rules of `onFailure` (docs/guides/flows.md#cleaning-up): what may be saved, whether a run's end starts
 * the handler, and the values that the handler gets.
 */
import type { Failure } from '../base/failure.ts';
import type { EncodedValue, InvocationId } from '../base/ids.ts';
import { conditionOf, parseCondition } from './condition.ts';
import type { DagNode, Parameter } from './dag.ts';
import { evaluate } from './expression.ts';
import type { SignatureOf } from './signature.ts';
import { errorOfFailure } from './taken-edges.ts';
import type { OnFailure } from './settings.ts';

/** `args` is an alias of `arguments`, which is not a legal parameter name in an ES module. */
const PORTS = ['error', 'arguments', 'args', 'results', 'requests', 'invocation'];

/** The handler as a node, for `calleeOf` and for its signature. */
export const handlerNodeOf = ({ function: name = '', dag }: OnFailure): DagNode =>
  dag === undefined ? { id: 'onFailure', function: name } : { id: 'onFailure', dag };

/** The handler's port `requests`, if it has one. Only then does a run keep a log of its requests. */
export const requestsPortOf = (
  onFailure: OnFailure | undefined,
  signatureOf: SignatureOf,
): Parameter | undefined =>
  onFailure &&
  signatureOf(handlerNodeOf(onFailure))?.parameters.find(({ name }) => name === 'requests');

/** A copy of `onFailure` whose handler name is mapped through `rename`. */
export function withHandlerName(
  onFailure: OnFailure | undefined,
  rename: Readonly<Record<'function' | 'dag', (name: string) => string>>,
): OnFailure | undefined {
  if (onFailure === undefined) return undefined;
  const { function: name = '', dag, when } = onFailure;
  return {
    ...(dag === undefined ? { function: rename.function(name) } : { dag: rename.dag(dag) }),
    ...(when !== undefined && { when }),
  };
}

function checkWhenCondition(when: string): Failure | undefined {
  const parsed = parseCondition(when);
  if (parsed.ok && parsed.condition.about === 'error') return undefined;
  const { reason, at } = parsed.ok ? { reason: 'It must test `error`', at: 0 } : parsed;
  const detail = `"when" of "onFailure" is invalid at position ${at}. ${reason}.`;
  return { type: 'invalid-condition', detail, at };
}

/** The warning for a `when` that is valid but probably a mistake. */
export function warningOfWhen({ when = '' }: OnFailure = {}): string | undefined {
  const parsed = parseCondition(when);
  const warning = parsed.ok && 'warning' in parsed.condition ? parsed.condition.warning : undefined;
  return (
    warning &&
    `The condition of the onFailure handler may be wrong at position ${warning.at}. ` +
      `${warning.reason}.`
  );
}

/** Explains why the handler could never run. Returns `undefined` if it can run, or if there is no handler. */
export function checkHandler(
  onFailure: OnFailure | undefined,
  signatureOf: SignatureOf,
): Failure | undefined {
  if (onFailure === undefined) return undefined;
  const { function: name, dag, when } = onFailure;
  const handler = dag === undefined ? `the function ${name}` : `the DAG ${dag}`;
  const signature = signatureOf(handlerNodeOf(onFailure));
  if (signature === undefined) {
    const detail = `"onFailure" names ${handler}, which is not registered; register it first or name another.`;
    return { type: dag === undefined ? 'unknown-function' : 'unknown-dag', detail };
  }
  const port = signature.parameters.find(
    (parameter) =>
      parameter.required && parameter.name !== 'event' && !PORTS.includes(parameter.name),
  )?.name;
  if (port === undefined) return when === undefined ? undefined : checkWhenCondition(when);
  const detail =
    `"onFailure" names ${handler}, which needs a value for ${port}. A handler gets only ` +
    `${PORTS.join(', ')}; rename the port or give it a default.`;
  return { type: 'missing-argument', detail, parameter: port };
}

export const CANCELLED_BETWEEN_SEGMENTS: Failure = {
  type: 'cancelled',
  detail: 'It was cancelled between two of its segments.',
};

/** The failure of a run that is cancelled after it has failed. */
export const cancellationAfter = ({
  detail,
  hasCommitted,
}: Pick<Failure, 'detail' | 'hasCommitted'>): Failure => ({
  type: 'cancelled',
  detail: `It was cancelled after it failed. ${detail}`,
  ...(hasCommitted === true && { hasCommitted }),
});

/**
 * The final failure of a run that failed while a shield was delaying its cancellation.
 * @param mayHaveCommitted whether the run's writes may have committed, in which case no handler must undo its
 * work
 */
export function withPendingCancellation(failure: Failure, mayHaveCommitted: boolean): Failure {
  if (failure.type === 'cancelled') return failure;
  return mayHaveCommitted ? { ...failure, cancellationPending: true } : cancellationAfter(failure);
}

/** Adds the run that called `cloud.cancel` to the message of a cancellation. */
export const withCanceller = (failure: Failure, caller: InvocationId | undefined): Failure =>
  failure.type === 'cancelled' && caller !== undefined
    ? { ...failure, detail: `${failure.detail} The run ${caller} called cloud.cancel.` }
    : failure;

/**
 * A run that failed before its first attempt counts as refused, unless it was cancelled or timed out. A
 * refused run starts no handler.
 */
export const wasRefused = ({ type }: Failure, attempts: number): boolean =>
  attempts === 0 && type !== 'cancelled' && type !== 'timeout';

/** A run that has ended by an unhandled failure, its timeout or a cancellation. */
export interface FailedRun {
  readonly invocation: InvocationId;
  readonly failure: Failure;
  /** JSON text, in the shape of the request. */
  readonly arguments: EncodedValue;
  /** By path, the JSON text of the results of the calls whose writes are committed. */
  readonly results: Iterable<readonly [string, EncodedValue | undefined]>;
  /** The JSON text of the list of its unsafe requests. */
  readonly requests: EncodedValue;
}

/**
 * If the condition orders a string against a number, it counts as true, so that cleanup is never silently
 * skipped.
 */
function holds(when: string, error: unknown): boolean {
  const condition = conditionOf(when);
  if (!('expression' in condition)) return true;
  const value = evaluate(condition, { error }, true);
  return !value.ok || Boolean(value.value);
}

const objectText = (members: Iterable<readonly [string, EncodedValue | undefined]>): string =>
  `{${Array.from(members, ([name, text]) => `${JSON.stringify(name)}:${text ?? 'null'}`).join()}}`;

/**
 * The JSON text for each port that a handler may have; `undefined` if `when` does not hold. The port `event`
 * combines four of the values in one object, for handlers written for other platforms.
 */
export function handlerValuesOf(
  { when }: OnFailure,
  run: FailedRun,
): ReadonlyMap<string, EncodedValue> | undefined {
  const error = errorOfFailure(run.failure);
  if (when !== undefined && !holds(when, error)) return undefined;
  const values = new Map([
    ['error', JSON.stringify(error)],
    ['arguments', run.arguments],
    ['results', objectText(run.results)],
    ['invocation', JSON.stringify(run.invocation)],
  ]);
  return values
    .set('event', objectText(values))
    .set('args', run.arguments)
    .set('requests', run.requests);
}
