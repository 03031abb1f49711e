/**
 * The reads and writes of a way, each with those that it could know of. The order comes from the DAGs and
 * from the values read, so it is the same at levels that track no causes.
 */
import { coversVersion, type VersionVectors } from '@stormglass/contract';
import { type Experiment, type LabAccess, MAIN_RUN } from '@stormglass/contract/lab';
import { LWW_WRITER } from '@stormglass/core';
import { isRead } from '../lab/gated-call.ts';
import type { PlayedWay } from './played-way.ts';
import { same } from './same.ts';

export interface Operation extends Omit<LabAccess, 'attempt' | 'worker'> {
  /** The step at which its run succeeded; `Infinity` if it did not. */
  readonly committedStep: number;
  /** The earlier operations of its node, of upstream nodes, and of the runs that its run continues. */
  readonly session: Set<Operation>;
  /** The session, the writes that were read, and in turn their past. */
  readonly past: Set<Operation>;
}

/** No run can have this name. */
export const OUTSIDE = 'another run';

/** For each step that writes from outside, the value that it added to the store. */
function outsideWrites({ moves, states }: PlayedWay) {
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
  { run, node }: Operation,
): (other: Operation) => boolean {
  const planOf = (name: string | undefined) => experiment.runs.find((plan) => plan.name === name);
  const dag =
    run === MAIN_RUN
      ? experiment.dag
      : [experiment.dag, ...experiment.dags].find(({ name }) => name === planOf(run)?.dag);
  const nodes = new Set([node]);
  for (const one of nodes)
    for (const { from, to } of dag?.edges ?? []) if (to === one) nodes.add(from);
  const continued = new Set([planOf(run)?.continues]);
  for (const one of continued) continued.add(planOf(one)?.continues);
  return (other) =>
    other.run === run
      ? nodes.has(other.node)
      : continued.has(other.run) && other.committedStep < Infinity;
}

export function readsFrom(read: Operation, write: Operation): boolean {
  if (!isRead(read.operation) || isRead(write.operation) || read.key !== write.key) return false;
  if (!coversVersion(read.version, write.version)) return false;
  if (write.operation === 'merge') return write.committedStep <= read.step;
  if (write.operation === 'delete')
    return write.committedStep <= read.step && read.siblings.length === 0;
  // A later timestamp covers an earlier one without knowing of it.
  const isLww = Object.keys(write.version).every((writer) => writer === LWW_WRITER);
  if (isLww && read.version[LWW_WRITER] !== write.version[LWW_WRITER]) return false;
  return read.siblings.some((value) => same(value, write.value));
}

export function causalHistory(way: PlayedWay): Operation[] {
  const commits = new Map(
    way.end.runs.map((run) => [run.name, run.status === 'succeeded' ? way.endStep(run) : Infinity]),
  );
  const history: Operation[] = [];
  for (const access of [...way.keptAccesses(), ...outsideWrites(way)].toSorted(
    (a, b) => a.step - b.step,
  )) {
    const committedStep = commits.get(access.run) ?? access.step;
    const operation: Operation = { ...access, committedStep, session: new Set(), past: new Set() };
    const { session, past } = operation;
    const isInSession = sessionTest(way.experiment, operation);
    for (const earlier of history.toReversed()) {
      if (isInSession(earlier)) session.add(earlier);
      if (past.has(earlier) || !(session.has(earlier) || readsFrom(operation, earlier))) continue;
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
