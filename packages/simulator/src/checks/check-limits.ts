/**
 * The promises of run limits (docs/guides/run-limits.md). A run certainly has its place from the first call
 * of its function until that call's work is done, so only those times are compared.
 */
import { RECORDS } from '@stormglass/control';
import type { RunLimit } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import { hasNoCaller, isOfTrigger, LIMITED_NODES } from '../schedule/limited-step.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { HELD_RULES } from './check-held-runs.ts';
import { retryTimes } from './check-retry-after.ts';
import {
  isInOneTerm,
  isRefusal,
  type Rule,
  sharesCount,
  spansOf,
  type Turn,
  type Turns,
  turnsAhead,
  turnsOf,
} from './limited-turns.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

function* overlaps({ step, history, turns, liftedUs, meet }: Turns): Iterable<string> {
  for (const limit of step.limits.filter(({ concurrent }) => concurrent)) {
    const spans = turns.flatMap((turn) =>
      spansOf(step, limit, turn).map((span) => ({ turn, span })),
    );
    for (const { turn, span } of spans.filter((other) => other.span[0] < liftedUs)) {
      const others = spans.filter(
        (other) => other.turn !== turn && sharesCount(limit, other.turn, turn),
      );
      const beside = others.filter(({ span: [from, until] }) => from <= span[0] && span[0] < until);
      if (beside.length >= (limit.concurrent ?? Infinity))
        yield `has run ${beside.map((one) => one.turn.name).join(' and ')} and ${turn.name} concurrently`;
      const isDuring = (atUs: number): boolean => span[0] < atUs && atUs < span[1];
      meet(
        'a call keeps its place when its controller hands over',
        !turn.isAccepted &&
          others.some((other) => other.turn.requests.some(({ atUs }) => isDuring(atUs))) &&
          history.some(({ kind, atUs }) => kind === 'hand-over' && isDuring(atUs)),
      );
      for (const { turn: other } of others.filter((rival) => rival.span[0] < span[0]))
        meetTurns(limit, other, turn, meet);
    }
  }
}

function meetTurns({ key, whileSuspended }: RunLimit, before: Turn, turn: Turn, meet: Meet): void {
  meet('a limit without a key counts all runs together', before.count !== turn.count);
  if (key === undefined) return;
  const kinds = new Set([typeof before.key, typeof turn.key]);
  meet('the runs of one key take turns');
  meet('a suspended run keeps its place', whileSuspended === true);
  meet(
    'a suspended run frees its place',
    !whileSuspended && (turn.first[0] ?? 0) < (before.last[0] ?? 0),
  );
  meet(
    'a failed run keeps its place until its handler has ended',
    before.marks.handler !== undefined,
  );
  meet('runs without a value share one count', turn.count === undefined);
  meet('7 and "7" are one value', kinds.has('number') && kinds.has('string'));
  meet('a $ref is counted by its name', kinds.has('object') && kinds.has('string'));
}

/** Whether the first record of the run was among the suspended ones, as when a note finds the queue full. */
function beganSuspended(history: SimHistory, name: string): boolean {
  const { run } =
    history.filter((one) => one.kind === 'looked-up').find((one) => one.name === name) ?? {};
  const first = history
    .flatMap((one) => (one.kind === 'controller-saved' ? one.keys : []))
    .find((key) => key.endsWith(`/${run}`));
  return first?.startsWith(RECORDS.suspended.prefix) === true;
}

/** With room for several, the second may reach its worker first. A start may take long to arrive. */
function* overtakings({ step, history, turns, liftedUs, meet }: Turns): Iterable<string> {
  if (step.limits[0]?.concurrent !== 1) return;
  for (const [index, { name, count, status, first, manner }] of turns.entries()) {
    if (status !== 'succeeded' || (hasNoCaller({ manner }) && beganSuspended(history, name)))
      continue;
    const later = turns.slice(index + 1).filter((turn) => turn.count === count);
    const passing = later.find(
      (one) => (one.first[0] ?? Infinity) < Math.min(first[0] ?? 0, liftedUs),
    );
    if (passing !== undefined) yield `has begun ${passing.name} before ${name}`;
    const waited = later.filter(({ requests }) => (requests[0]?.atUs ?? 0) < (first[0] ?? 0));
    meet(
      'held runs begin in the order of their 202s',
      waited.some(({ isAccepted }) => isAccepted),
    );
  }
}

/** With one place, whatever has begun earlier had committed before. */
function* staleReads({ step, history, turns, liftedUs, meet }: Turns): Iterable<string> {
  if (step.limits[0]?.concurrent !== 1) return;
  const calls = turns.flatMap((turn) =>
    LIMITED_NODES.flatMap((node) => {
      const mark = turn.marks[node];
      return mark === undefined ? [] : { ...mark, turn, name: `${turn.name}/${node}` };
    }),
  );
  for (const { turn, name, atUs, saw } of calls.filter((call) => call.atUs < liftedUs))
    for (const earlier of calls) {
      const { count, status } = earlier.turn;
      if (earlier.turn === turn || count !== turn.count || earlier.atUs >= atUs) continue;
      // What a lost machine or controller still runs has no place.
      if (status !== 'succeeded' || !isInOneTerm(history, earlier.atUs, atUs)) continue;
      if (!saw.includes(earlier.name))
        yield `has not read the writes of ${earlier.name} at ${name}`;
      meet('a run reads what the earlier ones under its limit have committed');
    }
}

/** A run begins between its request and its first call. */
function* tooOften({ step, history, turns, liftedUs, meet }: Turns): Iterable<string> {
  const begun = turns.flatMap((turn) => {
    const [askedUs, calledUs] = [turn.requests[0]?.sinceUs ?? 0, turn.first[0] ?? Infinity];
    return calledUs < liftedUs ? { turn, askedUs, calledUs } : [];
  });
  for (const limit of step.limits) {
    const { runs, perMs } = limit;
    if (runs === undefined || perMs === undefined) continue;
    for (const { turn, askedUs } of begun) {
      const since = begun.filter(
        (one) => one.askedUs >= askedUs && sharesCount(limit, one.turn, turn),
      );
      const tooManyUs = since.map(({ calledUs }) => calledUs).toSorted((a, b) => a - b)[runs];
      if (tooManyUs === undefined || !isInOneTerm(history, askedUs, tooManyUs)) continue;
      // The clock of a controller may be fast.
      if (tooManyUs - askedUs < perMs * 990)
        yield `has begun ${runs + 1} runs in ${(tooManyUs - askedUs) / 1_000} ms, from ${turn.name} on`;
      meet('no more runs begin in a period than its rate allows');
      meet(
        'a run counts once for a rate',
        since.some((one) => one.turn.last[0] && step.waitMs),
      );
    }
  }
}

function* unfinished({ step, history, all, final, meet }: Turns): Iterable<string> {
  for (const { name, isAccepted, status, manner, fails, requests, first, marks } of all) {
    const isCancelled =
      status === 'cancelled' && (manner === 'cancelled' || final?.what === 'cancel');
    if (isAccepted && status !== (fails === true ? 'failed' : 'succeeded') && !isCancelled)
      yield `has left ${name} ${status ?? 'unknown'}`;
    if (
      isOfTrigger({ manner }) &&
      requests[0]?.outcome === 'ok' &&
      !isAccepted &&
      first.length === 0
    )
      yield `has never run ${name}`;
    const takenUs = requests.find((request) => !isRefusal(request))?.sinceUs ?? Infinity;
    if ((first[0] ?? Infinity) < takenUs) yield `has run ${name}, which it refused`;
    const [initial, again] = requests;
    if (initial?.outcome === 'function-failed' && fails !== true) yield `has failed at ${name}`;
    meet(
      'a 429 leaves the idempotency key unused',
      initial?.outcome === 'too-many-runs' && !!again?.isAccepted,
    );
    meet('the limit of a function does not apply to a node', marks.last !== undefined);
    const isLeft = (entry: SimHistory[number]): boolean =>
      entry.kind === 'looked-up' && entry.name === name && entry.status === 'suspended';
    const isResumed = step.finally === 'resumes all' && status === 'succeeded';
    meet('a resume that finds its line crowded continues', isResumed && history.some(isLeft));
  }
}

/** Only the runs ahead of a request can have a limit's places. */
function* spuriousRefusals(turns: Turns): Iterable<string> {
  const { step, all, heldMax, meet } = turns;
  for (const turn of all) {
    const { name, manner, requests } = turn;
    const mayBeReached = (limit: RunLimit, ahead: readonly Turn[], isAsync: boolean): boolean => {
      const counted = ahead.filter((one) => sharesCount(limit, one, turn));
      const open = counted.filter(
        (one) => one.isAccepted || one.status === undefined || one.manner === 'beside',
      );
      if (isAsync) return open.length >= heldMax;
      return (
        counted.length >= (limit.runs ?? Infinity) || open.length >= (limit.concurrent ?? Infinity)
      );
    };
    for (const [number, request] of requests.entries()) {
      const { outcome } = request;
      const ahead = turnsAhead(turns, turn, request);
      const isRepeat = number > 0 && requests[0]?.outcome === 'ok';
      const isAsync = manner === 'accepted' || manner === 'cancelled' || (number > 0 && !isRepeat);
      // A rate counts starts, and so also an earlier try of this run whose commit was refused.
      const hasBegun = turn.first.some((atUs) => atUs < request.sinceUs);
      const isReached = step.limits.some(
        (limit) =>
          mayBeReached(limit, ahead, isAsync) ||
          (hasBegun && limit.runs !== undefined && mayBeReached(limit, [...ahead, turn], false)),
      );
      const isFree = isRepeat || manner === 'dry' || hasNoCaller(turn);
      if (outcome === 'too-many-runs' && (isFree || !isReached))
        yield `has refused ${name}, although every limit had a place`;
      meet('a limit refuses a caller', outcome === 'too-many-runs' && !isAsync);
      meet('a full line refuses a 202', outcome === 'too-many-runs' && isAsync);
      meet('no limit applies to a dry run', manner === 'dry' && isReached && outcome === 'ok');
      meet('no limit applies to a replayed answer', isRepeat && outcome === 'ok');
    }
  }
}

const RULES: readonly Rule[] = [
  overlaps,
  overtakings,
  staleReads,
  tooOften,
  spuriousRefusals,
  unfinished,
  retryTimes,
  ...HELD_RULES,
];

export function checkLimits(
  history: SimHistory,
  { clients, budgets }: Scenario,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  if (!history.some((entry) => entry.kind === 'effects')) return [];
  const steps = clients.flat().filter((step) => step.do === 'limited');
  return steps.flatMap((step) => {
    const all = turnsOf(history, step);
    const own = history.filter((entry) => 'name' in entry && entry.name === step.name);
    const final = own
      .filter((entry) => entry.kind === 'requested')
      .find(({ what }) => what === 'cancel' || what === 'lift limits' || what === 'tighten limits');
    const turns: Turns = {
      ...{ step, history, all, final, meet },
      turns: all.filter(({ manner }) => manner !== 'dry'),
      looks: own.filter((entry) => entry.kind === 'held-runs'),
      liftedUs: final === undefined || final.what === 'cancel' ? Infinity : final.sinceUs,
      heldMax: budgets?.queue?.heldMax ?? Infinity,
    };
    const wrong = new Set(RULES.flatMap((rule) => [...rule(turns)]));
    return Array.from(wrong, (what) => ({ kind: 'run-limit', sentence: `${step.name} ${what}` }));
  });
}
