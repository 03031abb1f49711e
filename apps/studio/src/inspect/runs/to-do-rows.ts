/** The rows of a group in *To do*, and what an action takes of them. Pure. */
import {
  groupNodeOf,
  type InvocationEffects,
  type InvocationPage,
  type InvocationStatus,
  type OpenWait,
  retryAsksFirst,
  type RunGroup,
  type RunGroupList,
  type WaitAnswer,
} from '@stormglass/contract';
import { CANCELLATION_PENDING } from '../../base/text/concern-texts.ts';
import { kindOf, riskText } from './to-do-texts.ts';

export type Action =
  | { readonly type: 'answer'; readonly label: string }
  | { readonly type: 'retry' | 'dismiss' | 'undo' };

export type Outcome =
  | { readonly type: 'sending' | 'dismissed' }
  | {
      readonly type: 'answered';
      readonly label: string;
      readonly status: InvocationStatus['status'];
    }
  | {
      readonly type: 'retried';
      readonly retry: string;
      readonly status: InvocationStatus['status'];
    }
  /** Somebody else was first. */
  | { readonly type: 'late'; readonly text: string }
  /** The run is still to do. */
  | { readonly type: 'refused'; readonly text: string };

/** A run that has ended, or one wait of a run. */
export interface Row {
  readonly key: string;
  readonly run: InvocationStatus;
  readonly wait?: OpenWait | undefined;
  readonly isChosen: boolean;
  /** The server no longer has it in the group. */
  readonly isGone: boolean;
  readonly effects?: InvocationEffects | undefined;
  readonly answers?: readonly WaitAnswer[] | undefined;
  /** Why its effects or answers could not be loaded. */
  readonly problem?: string | undefined;
  readonly outcome?: Outcome | undefined;
}

export const isOpen = ({ isGone, outcome }: Row): boolean =>
  !isGone && (outcome === undefined || outcome.type === 'refused');

/** A retry or an answer outdates the row's effects and timeout. A dismissal changes neither. */
export const hasCurrentFacts = (row: Row): boolean =>
  isOpen(row) || row.outcome?.type === 'sending' || row.outcome?.type === 'dismissed';

/** The times of the first and the last failure. The server tells only starts, so all runs must be loaded. */
export function failureTimesOf(
  group: RunGroup,
  rows: readonly Row[],
): readonly [firstMs: number, lastMs: number] | undefined {
  const ends = rows
    .filter(({ isGone }) => !isGone)
    .map(({ run }) => Math.ceil(Date.parse(run.startedAt) + (run.durationMs ?? Number.NaN)));
  const isKnown = ends.length > 0 && ends.length === group.runs && ends.every(Number.isFinite);
  return isKnown ? [Math.min(...ends), Math.max(...ends)] : undefined;
}

function rowsOf(group: RunGroup, run: InvocationStatus): readonly Row[] {
  const row = { key: run.invocation, run, isChosen: false, isGone: false };
  if (kindOf(group) !== 'wait') return [row];
  return (run.waits ?? [])
    .filter(({ node, prompt }) => groupNodeOf(node) === group.node && prompt === group.cause)
    .map((wait) => ({ ...row, key: `${run.invocation} ${wait.node}`, wait }));
}

/** Rows keep their places and outcomes. New ones come last, chosen on request or if no other is open. */
export function withPage(
  rows: readonly Row[],
  group: RunGroup,
  { invocations, cursor }: Pick<InvocationPage, 'invocations' | 'cursor'>,
  choosesNew: boolean,
): readonly Row[] {
  const fresh = new Map(
    invocations.flatMap((run) => rowsOf(group, run)).map((one) => [one.key, one]),
  );
  const coveredUntil = cursor === undefined ? undefined : invocations.at(-1)?.startedAt;
  const kept = rows.map((row) => {
    const isListed = fresh.delete(row.key);
    const isBeyond = !isListed && coveredUntil !== undefined && row.run.startedAt >= coveredUntil;
    return isBeyond ? row : { ...row, isGone: !isListed };
  });
  const isChosen = choosesNew || !kept.some(isOpen);
  return [...kept, ...Array.from(fresh.values(), (row) => ({ ...row, isChosen }))];
}

/** Groups keep their places, and a settled one stays, so that no button moves under a finger. */
export function withGroups(shown: readonly RunGroup[], { groups, omitted }: RunGroupList) {
  const fresh = new Map(groups.map((group) => [group.id, group]));
  const kept = shown.map((old) => {
    const group = fresh.get(old.id) ?? (omitted > 0 ? old : { ...old, runs: 0 });
    fresh.delete(old.id);
    return group;
  });
  return [...kept, ...fresh.values()];
}

/** Why the action leaves the row out; it is also `undefined` while its effects or answers are loading. */
export function whyLeftOut(
  { run, effects, answers, problem }: Row,
  action: Action,
): string | undefined {
  if (action.type === 'answer') {
    const isOffered = answers?.some(({ label }) => label === action.label);
    return isOffered === false ? `Its wait has no answer “${action.label}”.` : problem;
  }
  if (action.type !== 'retry') return undefined;
  if (run.status === 'succeeded') return 'It succeeded.';
  if (run.dag === undefined && run.isAccepted !== true) return 'Its caller already got an answer.';
  if (run.deleted === true)
    return `Its ${run.dag === undefined ? 'function' : 'DAG'} has been deleted.`;
  if (run.handledBy !== undefined) return 'Its failure handler undid its work.';
  if (run.error?.hasCommitted === true) return 'It called cloud.commit().';
  if (run.error?.cancellationPending === true) return CANCELLATION_PENDING;
  return effects !== undefined && retryAsksFirst(effects) ? riskText(effects) : problem;
}

/** Each answer that one of the rows offers. */
export const answersOf = (rows: readonly Row[]): readonly WaitAnswer[] => [
  ...new Map(rows.flatMap(({ answers = [] }) => answers).map((one) => [one.label, one])).values(),
];
