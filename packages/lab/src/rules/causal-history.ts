/**
 * The reads and writes of an interleaving, each with those that it could know of. The order comes from the
 * DAGs and from the values read, so it is the same at levels that track no causes.
 */
import { coversVersion, isRowOf, type VersionVectors } from '@stormglass/contract';
import {
  type Experiment,
  handlerRunsOf,
  type LabAccess,
  type LabKey,
  type LabList,
  type LabRun,
  MAIN_RUN,
} from '@stormglass/contract/lab';
import { compareTexts, LWW_WRITER } from '@stormglass/core';
import { isRead } from '../play/gated-call.ts';
import { callAndAncestors } from '../play/ancestors.ts';
import type { PlayedInterleaving } from './played-interleaving.ts';
import { same } from './same.ts';

export interface Operation
  extends
    Omit<LabAccess, 'attempt' | 'worker' | 'operation'>,
    Partial<Pick<LabList, 'after' | 'limit' | 'query'>> {
  readonly operation: (LabAccess | LabList)['operation'];
  /** The step at which it was flushed, or else at which its run succeeded; `Infinity` if neither came. */
  readonly committedStep: number;
  /** For a write: the key in the store before its commit and after it, if the interleaving has a list. */
  readonly stored?: readonly (LabKey | undefined)[] | undefined;
  /** The earlier operations of its node, upstream nodes, earlier segments and the runs that it continues. */
  readonly session: Set<Operation>;
  /** The session, the writes that were read, and in turn their past. */
  readonly past: Set<Operation>;
}

/** No run can have this name. */
export const OUTSIDE = 'another run';

export const reads = ({ operation }: Operation): boolean =>
  operation === 'list' || isRead(operation);

/** Whether both are of one run and segment. No level promises equal reads across a checkpoint or a commit. */
export const shareSegment = (a: Operation, b: Operation): boolean =>
  a.run === b.run && a.segment === b.segment && a.commitStep === b.commitStep;

const namesOf = ({ value }: Operation): readonly unknown[] => (Array.isArray(value) ? value : []);

export const hasListed = (list: Operation, key: string): boolean =>
  list.operation === 'list' && namesOf(list).includes(key);

/** Whether the read tells anything of the key. A list tells of its prefix, as far as its page goes. */
export function covers(read: Operation, key: string): boolean {
  if (read.operation !== 'list') return read.key === key;
  if (read.query !== undefined) return key.startsWith(read.key);
  const names = namesOf(read);
  const isBeyond = names.length === read.limit && compareTexts(key, String(names.at(-1))) > 0;
  return key.startsWith(read.key) && compareTexts(key, read.after ?? '') > 0 && !isBeyond;
}

/** Whether the list has the key of a put or merge, or lacks that of a delete. */
export const agreesWith = (list: Operation, write: Operation): boolean =>
  hasListed(list, write.key) !== (write.operation === 'delete');

/** Whether the write's commit has added its key to the store or removed it, which a list can tell. */
const changesNames = ({ stored: [before, after] = [] }: Operation): boolean =>
  (before === undefined) !== (after === undefined);

/**
 * Whether the write's commit has moved its key into the range of a query, or out of it. Any other change of a
 * row is one of the key that the query has read.
 */
export function changesRows(read: Operation, { key, stored = [] }: Operation): boolean {
  const { query } = read;
  if (query === undefined || !covers(read, key)) return false;
  // A recording lacks the values from before its runs.
  const [wasRow, isRow] = stored.map((state) => {
    if (state === undefined) return false;
    if (state.value !== undefined || query.fields.length === 0)
      return isRowOf(query, read.key, key, JSON.stringify(state.value ?? null));
    return query.count === namesOf(read).length ? hasListed(read, key) : undefined;
  });
  if (wasRow === undefined || isRow === undefined) return false;
  return wasRow !== isRow && !(isRow && query.isCapped === true);
}

/** For each step that writes from outside, the value that it added to the store. */
function outsideWrites({ moves, states }: PlayedInterleaving) {
  return moves.flatMap((move, index) => {
    if (move.kind !== 'write' && move.kind !== 'erase') return [];
    const step = index + 1;
    const [before, after] = [index, step].map((at) =>
      states[at]?.keys.find(({ key }) => key === move.key),
    );
    if (same(before, after)) return [];
    const operation = after === undefined ? 'delete' : after.kind === 'register' ? 'put' : 'merge';
    const added = after?.siblings.find(
      (value) => before?.siblings.some((old) => same(old, value)) !== true,
    );
    const written = {
      key: move.key,
      value: added ?? after?.value,
      siblings: [],
      version: after?.version ?? {},
    };
    return { ...written, step, run: OUTSIDE, node: move.key, operation } as const;
  });
}

/** Returns a test for the operations that belong to the session of a node. */
function sessionTest(
  experiment: Experiment,
  plans: readonly LabRun[],
  { run, segment, node }: Operation,
): (other: Operation) => boolean {
  const planOf = (name: string | undefined) => plans.find((plan) => plan.name === name);
  const dag =
    run === MAIN_RUN
      ? experiment.dag
      : [experiment.dag, ...experiment.dags].find(({ name }) => name === planOf(run)?.dag);
  const calls = callAndAncestors(node, dag?.edges ?? []);
  const continued = new Set([planOf(run)?.continues]);
  for (const ancestor of continued) continued.add(planOf(ancestor)?.continues);
  return (other) =>
    other.run === run
      ? other.segment !== segment || calls.has(other.node)
      : continued.has(other.run) && other.committedStep < Infinity;
}

export function readsFrom(read: Operation, write: Operation): boolean {
  if (!reads(read) || reads(write) || !covers(read, write.key)) return false;
  if (read.query !== undefined) return write.committedStep <= read.step && changesRows(read, write);
  if (read.operation === 'list')
    return changesNames(write) && write.committedStep <= read.step && agreesWith(read, write);
  if (!coversVersion(read.version, write.version)) return false;
  if (write.operation === 'merge') return write.committedStep <= read.step;
  if (write.operation === 'delete')
    return write.committedStep <= read.step && read.siblings.length === 0;
  // A later timestamp covers an earlier one without knowing of it.
  const isLww = Object.keys(write.version).every((writer) => writer === LWW_WRITER);
  if (isLww && read.version[LWW_WRITER] !== write.version[LWW_WRITER]) return false;
  return read.siblings.some((value) => same(value, write.value));
}

export function causalHistory(interleaving: PlayedInterleaving): Operation[] {
  const commits = new Map(
    interleaving.end.runs.map((run) => [
      run.name,
      run.status === 'succeeded' ? interleaving.endStep(run) : Infinity,
    ]),
  );
  const plans = [...interleaving.experiment.runs, ...handlerRunsOf(interleaving.experiment)];
  const history: Operation[] = [];
  for (const access of [...interleaving.keptAccesses(), ...outsideWrites(interleaving)].toSorted(
    (a, b) => a.step - b.step,
  )) {
    const flushedStep = 'flushedStep' in access ? access.flushedStep : undefined;
    const committedStep = flushedStep ?? commits.get(access.run) ?? access.step;
    const stored =
      interleaving.end.lists &&
      [committedStep - 1, committedStep].map((step) =>
        interleaving.states[step]?.keys.find(({ key }) => key === access.key),
      );
    const operation: Operation = {
      ...access,
      committedStep,
      stored,
      session: new Set(),
      past: new Set(),
    };
    const { session, past } = operation;
    const isInSession = sessionTest(interleaving.experiment, plans, operation);
    for (const earlier of history.toReversed()) {
      if (isInSession(earlier)) session.add(earlier);
      // No level makes the writes that a list shows causes of what follows it.
      const isSource = operation.operation !== 'list' && readsFrom(operation, earlier);
      if (past.has(earlier) || !(session.has(earlier) || isSource)) continue;
      for (const known of [earlier, ...earlier.past]) past.add(known);
    }
    history.push(operation);
  }
  return history;
}

/** The dependencies that the experiment states for the data or outside writes that a read returned. */
export const statedCauses = ({ data, writes }: Experiment, read: Operation): VersionVectors[] =>
  [...data, ...writes].flatMap(({ key, version, dependencies }) =>
    key === read.key && dependencies && version && coversVersion(read.version, version)
      ? [dependencies]
      : [],
  );
