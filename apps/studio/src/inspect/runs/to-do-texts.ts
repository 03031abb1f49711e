/** The sentences and cells of *To do*. Pure. */
import {
  type InvocationEffects,
  type InvocationStatus,
  isRiskyToRepeat,
  type OpenWait,
  type RequestEffect,
  type RunGroup,
  type WaitAnswer,
} from '@stormglass/contract';
import { topNodeOf } from '@stormglass/core';
import { writeCountsOf } from '../../base/text/effect-texts.ts';
import { countText } from '../../base/text/format-amount.ts';
import { knownFieldsOf } from '../../base/text/run-label.ts';
import { valueWithin } from '../../base/text/short-value.ts';
import { nodesText } from '../../base/text/wait-texts.ts';

const CELL_LENGTH_MAX = 40;
const MESSAGE_LENGTH_MAX = 300;

/** The runs of a concern may have any status. */
export function kindOf({ status, concern }: RunGroup): 'wait' | 'failure' | 'concern' {
  if (concern !== undefined) return 'concern';
  return status === 'failed' ? 'failure' : 'wait';
}

export function causeText(group: RunGroup): string {
  const { node, cause } = group;
  return kindOf(group) === 'failure'
    ? `${node === undefined ? 'Failed' : `${node} failed`}: ${cause}`
    : cause;
}

/** The run's error in the form that the server groups by. */
function messageOf({ error: problem }: InvocationStatus): string {
  const thrown: unknown = problem?.type === 'function-failed' ? problem['error'] : undefined;
  if (typeof thrown !== 'object' || thrown === null) return problem?.detail ?? '';
  const message = 'message' in thrown && typeof thrown.message === 'string' ? thrown.message : '';
  const name = 'name' in thrown && typeof thrown.name === 'string' ? thrown.name : 'Error';
  if (message === '') return problem?.detail ?? '';
  return name === 'Error' ? message : `${name}: ${message}`;
}

/**
 * The cause with the words that the runs' errors share, since the server masks every number. If that tells
 * no more, one whole message is the `example`.
 */
export function sharedCauseOf(
  group: RunGroup,
  runs: readonly InvocationStatus[],
): { readonly cause: string; readonly example?: string } {
  const { cause } = group;
  if (kindOf(group) !== 'failure' || !cause.includes('…')) return { cause };
  const messages = runs.map(messageOf);
  const [example = ''] = messages;
  if (example === '' || example.length > MESSAGE_LENGTH_MAX) return { cause };
  const masked = cause.split(' ');
  const worded = messages.map((message) => message.split(' '));
  if (worded.some(({ length }) => length !== masked.length)) return { cause, example };
  const shared = example
    .split(' ')
    .map((word, at) => (worded.every((words) => words[at] === word) ? word : masked[at]))
    .join(' ');
  return shared === cause && example !== cause ? { cause, example } : { cause: shared };
}

/** The reason why a run is in this group. */
export const concernOf = ({ needsPerson }: InvocationStatus, { id }: RunGroup) =>
  needsPerson?.find(({ group }) => group === id);

export function answerText({ label, runs, mayRun }: WaitAnswer): string {
  const parts = [
    runs.length > 0 && `${nodesText(runs)} ${runs.length > 1 ? 'run' : 'runs'}`,
    mayRun.length > 0 && `${nodesText(mayRun)} may run`,
  ].filter((part) => part !== false);
  return `After ${label}, ${parts.join(', and ') || 'nothing after the wait runs'}.`;
}

const KEY_WORDS = {
  constant: 'with one idempotency key',
  unproven: 'with an idempotency key that may change',
  changed: 'with changing idempotency keys',
  none: 'without an idempotency key',
  unknown: 'perhaps without an idempotency key',
};

function requestText({ method, count, isLowerBound, idempotencyKey }: RequestEffect): string {
  const times = count === 1 ? 'once' : `${count} times`;
  const parts = [method, `${isLowerBound === true ? 'at least ' : ''}${times}`];
  return [...parts, ...(idempotencyKey ? [KEY_WORDS[idempotencyKey]] : [])].join(', ');
}

/** @param group if it has a `host`, the request that its node has sent there is named */
export function sentText(
  { requests, omitted, unknown }: InvocationEffects,
  { host, node }: Pick<RunGroup, 'host' | 'node'> = {},
): string {
  const isMeant = (effect: RequestEffect): boolean =>
    !effect.isSafe && URL.parse(effect.url)?.host === host && topNodeOf(effect.node) === node;
  const first = (host === undefined ? undefined : requests.find(isMeant)) ?? requests[0];
  if (first === undefined) return unknown.requests === undefined ? 'nothing' : 'unknown';
  const others = requests.length - 1 + omitted.requests;
  const more = unknown.requests === undefined ? '' : ', and perhaps more';
  return requestText(first) + (others > 0 ? `, and ${countText(others, 'other request')}` : more);
}

export function committedText(effects: InvocationEffects): string {
  const { committed } = writeCountsOf(effects);
  const writes = countText(committed, 'write');
  if (effects.unknown.writes !== undefined) return committed > 0 ? `at least ${writes}` : 'unknown';
  return committed > 0 ? writes : 'nothing';
}

export const retriesText = ({ runs }: InvocationEffects): string =>
  runs.length > 1 ? `${runs.length - 1}, failed` : 'none';

/** Why a retry of the run would ask first. */
export function riskText({ requests, unknown }: InvocationEffects): string {
  const risky = requests.find(isRiskyToRepeat);
  if (risky === undefined) return `It is not known what it sent. ${unknown.requests}`;
  const key = KEY_WORDS[risky.idempotencyKey ?? 'unknown'];
  return `A retry may do it twice: ${risky.node} sent a ${risky.method} ${key}.`;
}

function cellText(value: unknown, name = ''): string {
  if (typeof value === 'string') return value;
  if (!Array.isArray(value)) return valueWithin(JSON.stringify(value) ?? '', CELL_LENGTH_MAX);
  const text = value.map((item) => cellText(item)).join(', ');
  if (text !== '' && text.length <= CELL_LENGTH_MAX) return text;
  return /items$/iu.test(name)
    ? value.length.toLocaleString('en')
    : countText(value.length, 'item');
}

/** The values by which a person knows the run: those of the wait's question, else of the input. */
export function fieldsOf(run: InvocationStatus, wait?: OpenWait): ReadonlyMap<string, string> {
  return new Map(
    knownFieldsOf(run, wait?.question).map(([name, value]) => [name, cellText(value, name)]),
  );
}
