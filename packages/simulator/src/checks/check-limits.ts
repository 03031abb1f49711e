/**
 * The promises of run limits (docs/protocol.md#run-limits). A run certainly has its place from the first call
 * of its function until that call's work is done, so only those times are compared.
 */
import type { RunLimit } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import { type LimitedRun, type LimitedStep, turnNameOf } from '../schedule/limited-step.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

interface Turn extends LimitedRun {
  readonly name: string;
  readonly outcome: string | undefined;
  readonly isAccepted: boolean;
  /** At rest, if it was accepted. */
  readonly status: string | undefined;
  /** The times of the calls of each node. */
  readonly first: readonly number[];
  readonly last: readonly number[];
}

function turnsOf(history: SimHistory, step: LimitedStep): readonly Turn[] {
  const requests = history.filter((one) => one.kind === 'requested');
  const lookUps = history.filter((one) => one.kind === 'looked-up');
  const calls = history.filter((one) => one.kind === 'service-call');
  return step.runs.map((run, index) => {
    const name = turnNameOf(step.name, index);
    const { outcome, isAccepted = false } = requests.find((one) => one.name === name) ?? {};
    const { status } = lookUps.find((one) => one.name === name && one.isLast) ?? {};
    const timesOf = (node: string) =>
      calls.flatMap((one) => (one.name === turnNameOf(step.name, index, node) ? one.atUs : []));
    return {
      ...run,
      name,
      outcome,
      isAccepted,
      status,
      first: timesOf('first'),
      last: timesOf('last'),
    };
  });
}

/** The stretches in which the run has a place under this limit. */
function spansOf(
  step: LimitedStep,
  limit: RunLimit,
  turn: Turn,
): readonly (readonly [number, number])[] {
  const { first, last, workMs } = turn;
  const hasSucceeded = turn.isAccepted ? turn.status === 'succeeded' : turn.outcome === 'ok';
  if (!hasSucceeded || first[0] === undefined || last[0] === undefined) return [];
  if (step.waitMs === undefined || limit.whileSuspended === true)
    return [[first[0], last[0] + workMs * 1_000]];
  // A segment that was lost with its controller gets its place anew, after those that were resumed.
  return [first, last].flatMap(([atUs = 0, again]) =>
    again === undefined ? [[atUs, atUs + workMs * 1_000] as const] : [],
  );
}

function* overlaps(step: LimitedStep, turns: readonly Turn[]): Iterable<string> {
  for (const limit of step.limits) {
    const spans = turns.flatMap((turn) =>
      spansOf(step, limit, turn).map((span) => ({ turn, span })),
    );
    for (const { turn, span } of spans) {
      const beside = spans
        .filter((other) => limit.key === undefined || other.turn.key === turn.key)
        .filter(({ span: [fromUs, untilUs] }) => fromUs <= span[0] && span[0] < untilUs);
      if (beside.length > (limit.concurrent ?? Infinity))
        yield `has run ${beside.map((one) => one.turn.name).join(' and ')} at once`;
    }
  }
}

/** With room for several, the second may reach its worker first. */
function* overtakings({ limits }: LimitedStep, turns: readonly Turn[]): Iterable<string> {
  if (limits[0]?.concurrent !== 1) return;
  for (const [index, { name, key, status, first }] of turns.entries()) {
    const isBefore = (later: Turn) => (later.first[0] ?? Infinity) < (first[0] ?? 0);
    const passing = turns.slice(index + 1).find((later) => later.key === key && isBefore(later));
    if (status === 'succeeded' && passing !== undefined)
      yield `has begun ${passing.name} before ${name}`;
  }
}

function* unfinished(turns: readonly Turn[]): Iterable<string> {
  for (const { name, isAccepted, status, manner } of turns)
    if (isAccepted && status !== 'succeeded' && !(manner === 'cancelled' && status === 'cancelled'))
      yield `has left ${name} ${status ?? 'unknown'}`;
  for (const { name, outcome, first } of turns)
    if (outcome === 'too-many-runs' && first.length > 0) yield `has run ${name}, which it refused`;
}

/** The step's client sends one request after another, so only earlier runs can have a limit's places. */
function* needlessRefusals({ limits }: LimitedStep, turns: readonly Turn[]): Iterable<string> {
  for (const [index, { name, key, outcome }] of turns.entries()) {
    if (outcome !== 'too-many-runs') continue;
    const admitted = turns.slice(0, index).filter((one) => one.outcome !== 'too-many-runs');
    const mayBeReached = (limit: RunLimit): boolean => {
      const counted = admitted.filter((one) => limit.key === undefined || one.key === key);
      const open = counted.filter((one) => one.isAccepted || one.outcome !== 'ok');
      return (
        counted.length >= (limit.runs ?? Infinity) || open.length >= (limit.concurrent ?? Infinity)
      );
    };
    if (!limits.some(mayBeReached)) yield `has refused ${name}, although every limit had a place`;
  }
}

export function checkLimits(
  history: SimHistory,
  { clients }: Scenario,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  if (!history.some((entry) => entry.kind === 'effects')) return [];
  const steps = clients.flat().filter((step) => step.do === 'limited');
  return steps.flatMap((step) => {
    const turns = turnsOf(history, step);
    const keys = turns.filter(({ status }) => status === 'succeeded').map(({ key }) => key);
    const isShared = new Set(keys).size < keys.length;
    meet('the runs of one key take turns', isShared);
    meet('a suspended run keeps its place', isShared && step.limits[0]?.whileSuspended === true);
    meet(
      'a limit refuses a caller',
      turns.some(({ outcome }) => outcome === 'too-many-runs'),
    );
    return [
      ...overlaps(step, turns),
      ...overtakings(step, turns),
      ...needlessRefusals(step, turns),
      ...unfinished(turns),
    ].map((wrong) => ({ kind: 'run-limit', sentence: `${step.name} ${wrong}` }));
  });
}
