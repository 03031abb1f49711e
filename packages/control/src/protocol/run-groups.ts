/**
 * Groups the runs that need attention by their DAG or function, their node and their cause.
 */
import { groupNodeOf } from '@stormglass/contract';
import { copyOfText, type Failure, type InvocationId } from '@stormglass/core';
import { isMarkOfRepeat, isPlatformFault, noteIdOf } from '@stormglass/runtime';
import { LRUCache } from 'lru-cache';
import type { Concern } from './accepted-records.ts';
import type { Program } from './program.ts';
import { isTrial, type RunRecord } from './run-record.ts';
import { shownRun } from './shown-records.ts';

export interface Group {
  readonly id: string;
  /**
   * Always `succeeded` for a concern, whatever the status of its runs, so that the group's id stays stable.
   */
  readonly status: 'suspended' | 'failed' | 'succeeded';
  readonly concern?: Pick<Concern, 'type' | 'host'> | undefined;
  readonly target: Pick<Program, 'kind' | 'id' | 'name'>;
  readonly node: string | undefined;
  readonly cause: string;
}

/** All that is kept in memory of a run in a group. */
export interface Member {
  readonly id: InvocationId;
  readonly ordinal: number;
  readonly startedAtMs: number;
  readonly group: Group;
  /** The cause with its numbers and ids. */
  readonly text: string;
  /**
   * Set if a handler has taken over the failure, or if a call was refused and its caller can retry or correct
   * it.
   */
  readonly needsNobody?: true;
  /** Set for a failed run that a redelivery may supersede. */
  readonly deliveryKey?: string | undefined;
  /** These four fields are set only for a concern. */
  readonly keepsWholeRun?: boolean;
  readonly passesToRetry?: boolean;
  readonly runStatus?: string;
  readonly isDismissed?: boolean | undefined;
}

const CAUSE_LENGTH_MAX = 300;
const ADDRESS = /[^\s@"'(<]+@[^\s@"')>]+/gu;
const WORD = /[\p{L}\p{N}_]+(?:[-.:,/][\p{L}\p{N}_]+)*/gu;

/** Replaces e-mail addresses, and each word with a digit in it. */
const withoutIds = (text: string): string =>
  text.replaceAll(ADDRESS, '…').replaceAll(WORD, (word) => (/\p{N}/u.test(word) ? '…' : word));

/** A cache that avoids recomputing the hash, and lets the runs of a group share one object. */
const groups = new LRUCache<string, Group>({ max: 1_000 });

function memberOf(
  run: RunRecord,
  path: string | undefined,
  text: string,
  cause: string,
  concern?: Group['concern'],
): Member {
  const { kind, id, name } = run.program;
  const ownStatus = run.status === 'failed' ? 'failed' : 'suspended';
  const status = concern === undefined ? ownStatus : 'succeeded';
  const node = kind === 'dag' && path !== undefined ? groupNodeOf(path) : undefined;
  const key = JSON.stringify([status, kind, id, node, cause]);
  // Copies, because a slice would keep its whole block in memory.
  const group = groups.get(key) ?? {
    id: `g${noteIdOf(key).slice(1)}`,
    status,
    concern,
    target: { kind, id: copyOfText(id), name: copyOfText(name) },
    node: node && copyOfText(node),
    cause: copyOfText(cause),
  };
  groups.set(key, group);
  return {
    ...{ id: copyOfText(run.id), ordinal: run.ordinal, startedAtMs: run.startedAtMs, group },
    text: text === cause ? group.cause : copyOfText(text),
  };
}

/** The failure of a run whose caller gets a 400 because its value for a parameter is invalid. */
export const asRefusedValue = (failure: Failure, trigger: string): Failure => ({
  ...failure,
  type: 'invalid-request',
  trigger,
});

/** Whether {@link asRefusedValue} made this failure. No other failure of a run has all three fields. */
export const isRefusedValue = ({
  type,
  trigger,
  parameter,
}: Pick<Failure, 'type' | 'trigger' | 'parameter'>): boolean =>
  type === 'invalid-request' && trigger !== undefined && parameter !== undefined;

/** Whether a run that ended with this failure needs no action. A handler that fails does need attention. */
export const needsNobody = (
  { related, isAccepted }: Pick<RunRecord, 'related' | 'isAccepted'>,
  failure: Pick<Failure, 'type' | 'limit' | 'trigger' | 'parameter'>,
): boolean =>
  related?.handledBy !== undefined ||
  isRefusedValue(failure) ||
  (!isAccepted && isPlatformFault(failure));

function failedMemberOf(run: RunRecord): Member {
  const {
    type = 'internal',
    detail = '',
    node,
    error,
    limit,
    trigger,
    parameter,
  }: Partial<Failure> = JSON.parse(shownRun(run).output.join('') || '{}');
  const thrown = type === 'function-failed' && error?.message ? error : undefined;
  const name = thrown?.name === undefined || thrown.name === 'Error' ? '' : `${thrown.name}: `;
  const whole = thrown === undefined ? detail : name + thrown.message;
  // Truncate before and after removing ids, so that ids of different lengths do not change where the text
  // ends.
  const cause = withoutIds(whole.slice(0, 2 * CAUSE_LENGTH_MAX));
  const cut = (text: string): string =>
    text.length > CAUSE_LENGTH_MAX ? `${text.slice(0, CAUSE_LENGTH_MAX).toWellFormed()}…` : text;
  const { deliveryKey } = run.related ?? {};
  const member = {
    ...memberOf(run, node, cut(whole), cut(cause)),
    ...(deliveryKey !== undefined && { deliveryKey: copyOfText(deliveryKey) }),
  };
  return needsNobody(run, { type, limit, trigger, parameter })
    ? { ...member, needsNobody: true }
    : member;
}

/** Whether a retry takes over the concern. */
export const passesToRetry = (concern: Concern): boolean =>
  concern.type === 'repeated-request' && concern.isUnknownToRetry !== true;

/**
 * Whether the concern keeps its whole run beyond `HISTORY_DAYS`. Few reasons do, because operators rely on
 * that limit to delete the data of all other runs.
 */
const keepsWholeRun = ({ status }: RunRecord, concern: Concern): boolean =>
  concern.type !== 'repeated-request' || (status === 'succeeded' && isMarkOfRepeat(concern));

export const memberOfConcern = (run: RunRecord, concern: Concern): Member => {
  const { type, host, node, message, cause, isDismissed } = concern;
  // The message of a `repeated-request` is too long for a group's heading.
  const text = type === 'repeated-request' ? cause : message;
  return {
    ...memberOf(run, node, text, cause, { type, host }),
    passesToRetry: passesToRetry(concern),
    keepsWholeRun: keepsWholeRun(run, concern),
    runStatus: run.status,
    isDismissed,
  };
};

/**
 * The run's memberships in the groups for its failure or its waits, even if it has been retried or dismissed.
 */
export function membersOf(run: RunRecord): readonly Member[] {
  if (isTrial(run)) return [];
  if (run.status === 'failed') return [failedMemberOf(run)];
  const members = (run.waits ?? []).flatMap(({ node, prompt }) =>
    prompt === undefined || prompt === '' ? [] : memberOf(run, node, prompt, prompt),
  );
  return [...new Map(members.map((member) => [member.group.id, member])).values()];
}

/** The id of the first group of a run that waits or has failed, unless it is settled. */
export const groupIdOf = (run: RunRecord): string | undefined =>
  (run.retriedBy ?? run.superseded) !== undefined ||
  (run.status === 'failed' && run.isDismissed === true)
    ? undefined
    : membersOf(run)[0]?.group.id;
