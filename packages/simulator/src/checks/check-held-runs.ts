/**
 * The rules about runs that a limit holds. They judge the looks of the step's client, each of which shows one
 * instant of the controller.
 */
import type { RunLimit } from '@stormglass/core';
import type { HeldRunsEntry } from '../history/controller-entries.ts';
import { hasNoCaller, tightened } from '../schedule/limited-step.ts';
import {
  isInOneTerm,
  type Rule,
  sharesCount,
  spansOf,
  type Turn,
  type Turns,
} from './limited-turns.ts';

const shownOf = ({ runs }: HeldRunsEntry, { name }: Turn) => runs.find((run) => run.name === name);
const isHeld = (look: HeldRunsEntry, turn: Turn) => shownOf(look, turn)?.heldBy !== undefined;

/** The looks for which the step's limits hold. */
const looksOf = ({ looks, liftedUs }: Turns) =>
  looks.filter(({ atUs, isCounting }) => atUs <= liftedUs && !isCounting);

/** Whether the other run may take up a part of the limit at the look. */
function mayCount({ history }: Turns, look: HeldRunsEntry, limit: RunLimit, other: Turn): boolean {
  const sinceUs = other.requests[0]?.sinceUs ?? Infinity;
  if (other.isRefused || sinceUs > look.atUs) return false;
  const shown = shownOf(look, other);
  const isKnown = other.isAccepted || other.status !== undefined;
  // Only the client knows of a call that runs beside its next requests.
  const isBeside = other.manner === 'beside' && (other.requests[0]?.atUs ?? 0) >= look.atUs;
  if (
    !isKnown ||
    isBeside ||
    (shown !== undefined && (limit.perMs === undefined || !shown.isResumed))
  )
    return true;
  if (limit.perMs === undefined) return limit.whileSuspended === true && other.isAccepted;
  const beganUs = other.first.at(-1) ?? Infinity;
  // A look at the very end of a process pause comes before the rate's timer, which was due during it.
  const { atUs } =
    history.find(
      (one) =>
        one.kind === 'disturbance' && one.isProcessPause === true && one.untilUs === look.atUs,
    ) ?? look;
  // The clock of a controller may be slow.
  return beganUs >= atUs - limit.perMs * 1_010 || !isInOneTerm(history, sinceUs, look.atUs);
}

/** A run is held only by a limit that others may have used up, or at which one waits before it. */
function* spuriousHolds(all: Turns): Iterable<string> {
  const { step, turns, meet } = all;
  for (const look of looksOf(all))
    for (const turn of turns) {
      const { heldBy, isResumed = false } = shownOf(look, turn) ?? {};
      const limit = heldBy && step.limits[heldBy.limit];
      if (heldBy === undefined) continue;
      if (limit === undefined || heldBy.key !== (limit.key && turn.count)) {
        yield `shows ${turn.name} as held by ${JSON.stringify(heldBy)}`;
        continue;
      }
      const others = turns.filter((other) => other !== turn && sharesCount(limit, other, turn));
      const places = isResumed && limit.runs ? Infinity : (limit.concurrent ?? limit.runs ?? 0);
      const counted = others.filter((other) => mayCount(all, look, limit, other));
      if (counted.length < places && !others.some((other) => isHeld(look, other)))
        yield `has held ${turn.name}, although the limit ${heldBy.limit} had a place`;
      meet('a held run names its limit and its value');
      meet('a run waits until it fits all its limits', step.limits.length > 1);
      meet('7 and "7" are one value', !!limit.key && typeof turn.key === 'number');
      meet('a $ref is counted by its name', !!limit.key && turn.key instanceof Object);
      meet('a run of cloud.start waits at a limit', turn.manner === 'started');
      meet('the run of a schedule waits at a limit', turn.manner === 'scheduled');
      meet(
        'the run of a key trigger waits at a limit',
        turn.manner === 'triggered' || turn.manner === 'told',
      );
      meet('a held run can be cancelled', turn.status === 'cancelled' && turn.first.length === 0);
      const isInProgress = (one: Turn) => shownOf(look, one) !== undefined && !isHeld(look, one);
      meet(
        'held runs do not delay those of other values',
        turns
          .slice(turns.indexOf(turn))
          .some((other) => other.count !== turn.count && isInProgress(other)),
      );
    }
}

function* resumedFirst(all: Turns): Iterable<string> {
  const { step, turns, liftedUs, meet } = all;
  const [limit] = step.limits;
  if (limit?.concurrent !== 1) return;
  for (const look of looksOf(all)) {
    const held = turns.filter((turn) => isHeld(look, turn));
    for (const resumed of held.filter((turn) => shownOf(look, turn)?.isResumed)) {
      const continuesUs = resumed.last.find((atUs) => atUs > look.atUs) ?? -Infinity;
      for (const other of held.filter((turn) => shownOf(look, turn)?.isResumed === false)) {
        const beginsUs = other.first.find((atUs) => atUs > look.atUs) ?? Infinity;
        if (!sharesCount(limit, resumed, other)) continue;
        if (beginsUs < Math.min(continuesUs, liftedUs))
          yield `has begun ${other.name} before the resumed ${resumed.name}`;
        meet('a resumed run is first in line');
      }
    }
  }
}

/** A request without an idempotency key meets the controller as its look shows it. */
function* fullLines(all: Turns): Iterable<string> {
  const { step, turns, heldMax, meet } = all;
  for (const look of looksOf(all)) {
    const turn = turns.find(({ name }) => name === look.before);
    const [request] = turn?.requests ?? [];
    if (turn === undefined || turn.manner === 'keyed' || hasNoCaller(turn)) continue;
    const waiting = turns.filter((other) => {
      const limit = step.limits[shownOf(look, other)?.heldBy?.limit ?? -1];
      return limit !== undefined && limit === step.limits[0] && sharesCount(limit, other, turn);
    });
    const isSynchronous = turn.manner === 'synchronous' || turn.manner === 'beside';
    if (waiting.length < (isSynchronous ? 1 : heldMax)) continue;
    if (request?.outcome === 'ok')
      yield `has taken ${turn.name}, although ${waiting.length} runs waited before it`;
    const promise = isSynchronous
      ? 'a caller does not overtake held runs'
      : 'a full line refuses a 202';
    meet(promise, request?.outcome === 'too-many-runs');
  }
}

function* cancelledTogether({ step, history, turns, looks, final, meet }: Turns): Iterable<string> {
  const look = looks.find(({ before }) => before === step.name);
  if (final?.what !== 'cancel' || final.outcome !== 'ok' || look === undefined) return;
  const held = turns.filter((turn) => isHeld(look, turn));
  for (const { name, first, last, requests } of held) {
    const calledUs = [...first, ...last].find((atUs) => atUs > look.atUs);
    if (calledUs !== undefined && isInOneTerm(history, requests[0]?.sinceUs ?? 0, calledUs))
      yield `has begun ${name} while all were cancelled`;
  }
  meet('no run begins while many are cancelled', held.length > 0);
}

function* lifted({ step, turns, looks, final, meet }: Turns): Iterable<string> {
  if (final?.what !== 'lift limits' || final.outcome !== 'ok') return;
  for (const look of looks) {
    const held = turns.filter((turn) => isHeld(look, turn));
    if (look.before === step.name) meet('new limits apply to held runs', held.length > 0);
    else if (look.before === undefined && held[0] !== undefined)
      yield `has held ${held[0].name} after its limits were lifted`;
  }
}

/** A run that no machine had when the new limits were saved begins only where those have room. */
function* tooLoose({ step, history, turns, looks, final, meet }: Turns): Iterable<string> {
  if (final?.what !== 'tighten limits' || final.outcome !== 'ok') return;
  const look = looks.find(({ atUs, before }) => before === undefined && atUs >= final.atUs);
  for (const limit of step.limits.map(tightened))
    for (const turn of turns) {
      const [beganUs = 0] = turn.first;
      if (look === undefined || !shownOf(look, turn)?.isUnsent || beganUs <= look.atUs) continue;
      const isInTheWay = (other: Turn): boolean => {
        if (limit.perMs === undefined)
          return spansOf(step, limit, other).some(([from, to]) => from <= beganUs && beganUs < to);
        const askedUs = other.requests[0]?.sinceUs ?? 0;
        // The clock of a controller may be fast.
        const isRecent = beganUs - askedUs < limit.perMs * 990;
        return (
          (other.first[0] ?? Infinity) <= beganUs &&
          isRecent &&
          isInOneTerm(history, askedUs, beganUs)
        );
      };
      const other = turns.find(
        (candidate) =>
          candidate !== turn && sharesCount(limit, candidate, turn) && isInTheWay(candidate),
      );
      if (other !== undefined)
        yield `has begun ${turn.name} beside ${other.name} after its limits were tightened`;
      meet(
        limit.perMs
          ? 'a tightened rate counts earlier starts'
          : 'tightened slots apply to waiting runs',
      );
    }
}

export const HELD_RULES: readonly Rule[] = [
  spuriousHolds,
  resumedFirst,
  fullLines,
  cancelledTogether,
  lifted,
  tooLoose,
];
