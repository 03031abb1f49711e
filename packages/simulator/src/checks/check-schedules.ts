/**
 * The promises of a schedule: each due time runs once, and the schedule continues after every fault
 * (docs/guides/triggers.md#schedules).
 */
import { isoTimeOf, parseTime } from '@stormglass/control';
import { HISTORY_PREFIX } from '@stormglass/control/memory';
import {
  type ControllerSavedEntry,
  type EffectsEntry,
  type RequestedEntry,
  type ServiceCallEntry,
} from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { dueNameOf, type ScheduleStep } from '../schedule/service-steps.ts';
import { virtualUsOf } from '../world/sim-clock.ts';
import { effectOf, queueKeyOf } from './check-accepted.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

const MARK_PREFIX = 'schedule/';
const CATCH_UP_MS_MAX = 5 * 60_000;
const NEAR_US = 1_000_000;

const hasMark = (save: ControllerSavedEntry | undefined): boolean =>
  save?.keys.some((key) => key.startsWith(MARK_PREFIX)) === true;

const firstSaveOf = (key: string, saves: readonly ControllerSavedEntry[]) =>
  saves.find(({ keys }) => keys.includes(key));

/** All that the history knows of one schedule. */
interface Schedule {
  readonly step: ScheduleStep;
  readonly history: SimHistory;
  readonly effects: EffectsEntry;
  readonly saves: readonly ControllerSavedEntry[];
  /** The requests that put it. */
  readonly puts: readonly RequestedEntry[];
  /** By due time in milliseconds since 1970, in the order of those. */
  readonly calls: ReadonlyMap<number, readonly ServiceCallEntry[]>;
  /** How far the server's clock was set, and when. */
  readonly jump: { readonly atUs: number; readonly byMs: number } | undefined;
  readonly isLossy: boolean;
  readonly meet: Meet;
}

const alarm = (kind: string, sentence: string): Violation => ({ kind, sentence });

export function checkSchedules(
  history: SimHistory,
  { clients, network }: Scenario,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const effects = history.find((entry) => entry.kind === 'effects');
  if (effects === undefined) return [];
  const steps = clients.flat().filter((step) => step.do === 'schedule');
  const saves = history.filter((entry) => entry.kind === 'controller-saved');
  const jump = history.find((entry) => entry.kind === 'clock-set');
  const isLossy = (network.lossShare ?? 0) > 0;
  return [...new Map(steps.map((step) => [step.name, step])).values()].flatMap((step) => {
    const own = history.filter((entry) => 'name' in entry && entry.name === step.name);
    const byTime = Map.groupBy(
      own.filter((entry) => entry.kind === 'service-call'),
      ({ scheduledAt = '' }) => parseTime(scheduledAt),
    );
    const calls = new Map([...byTime].toSorted(([a], [b]) => a - b));
    const puts = own
      .filter((one) => one.kind === 'requested')
      .filter(({ what }) => what === 'schedule');
    const schedule = { step, history, effects, saves, puts, calls, jump, isLossy, meet };
    const isPut = puts.some(({ outcome }) => outcome === 'ok');
    return [...notOnce(schedule), ...notInTurn(schedule), ...(isPut ? notGoingOn(schedule) : [])];
  });
}

function* notOnce({
  step,
  effects,
  saves,
  puts,
  calls,
  jump,
  meet,
}: Schedule): Iterable<Violation> {
  const isRepeating = 'everyMs' in step.due;
  for (const [dueMs, ofTime] of calls) {
    const name = dueNameOf(step.name, isoTimeOf(dueMs));
    const wrong = (what: string): Violation => alarm('due-time', `${name} ${what}`);
    const { count, torn } = effectOf(effects, name);
    if (count !== (step.fails === true ? 0 : 1)) yield wrong(`has taken effect ${count} times`);
    else yield* torn.map((sentence) => alarm('due-time', sentence));
    const runs = [...new Set(ofTime.map(({ run }) => run))];
    if (runs.length > 1) yield wrong(`has run as ${runs.join(' and ')}`);
    // An idempotency record hides a second run for a day. Only the mark prevents it after a longer stop.
    for (const run of runs.filter(
      (candidate) => !hasMark(firstSaveOf(queueKeyOf(candidate), saves)),
    ))
      yield wrong(`has run as ${run}, which was not saved with its mark`);
    const aheadUs = (atUs: number): number =>
      jump !== undefined && atUs >= jump.atUs ? Math.max(0, jump.byMs * 1000) : 0;
    if (ofTime.some(({ atUs }) => atUs + aheadUs(atUs) < virtualUsOf(dueMs)))
      yield wrong('has run before its time');
    if (
      isRepeating &&
      jump === undefined &&
      virtualUsOf(dueMs + 1) < (puts[0]?.sinceUs ?? -Infinity)
    )
      yield wrong('has run, although its schedule is newer');
    meet(isRepeating ? 'a due time runs once, and not early' : 'an "at" runs once');
    meet('a due time whose function fails is not repeated', step.fails === true);
    const isAfter = (atUs = Infinity): boolean =>
      isRepeating && calls.size > 1 && virtualUsOf(dueMs) > atUs;
    meet('a schedule that is saved again continues', isAfter(puts[1]?.atUs));
    meet(
      'no time runs again when the clock is set back',
      (jump?.byMs ?? 0) < 0 && isAfter(jump?.atUs),
    );
  }
}

/** The times run in order and one at a time, and those during a slow run not at all. */
function* notInTurn(schedule: Schedule): Iterable<Violation> {
  const { step, effects, calls, meet } = schedule;
  const { name, due, workMs } = step;
  if (!('everyMs' in due)) return;
  let endedUs = 0;
  for (const dueMs of calls.keys()) {
    const { mark } = effectOf(effects, dueNameOf(name, isoTimeOf(dueMs)));
    if (mark === undefined) continue;
    if (Number(mark) < endedUs)
      yield alarm(
        'out-of-turn',
        `${name} has run ${isoTimeOf(dueMs)} before the earlier time had ended`,
      );
    endedUs = Number(mark) + workMs * 1000;
    const nextMs = dueMs + due.everyMs;
    meet('missed times run in order', calls.has(nextMs) && Number(mark) > virtualUsOf(nextMs));
    if (workMs < 2 * due.everyMs || !isUndisturbed(schedule, dueMs, endedUs)) continue;
    if (isLeftToNextController(schedule, dueMs, endedUs)) continue;
    if (calls.has(nextMs))
      yield alarm(
        'not-skipped',
        `${name} has run ${isoTimeOf(nextMs)}, which came during a slow run`,
      );
    meet('the times during a slow run are skipped');
  }
}

/** Whether the run of a due time has begun in time and needed one call, and no fault was near. */
function isUndisturbed(schedule: Schedule, dueMs: number, endedUs: number): boolean {
  const { history, calls, jump, isLossy } = schedule;
  const [call, again] = calls.get(dueMs) ?? [];
  const dueUs = virtualUsOf(dueMs);
  const isNear = (entry: SimHistory[number]): boolean =>
    entry.kind === 'disturbance' &&
    entry.atUs < endedUs + NEAR_US &&
    entry.untilUs > dueUs - NEAR_US;
  const isInTime = call !== undefined && call.atUs - dueUs < NEAR_US / 2 && again === undefined;
  return isInTime && jump === undefined && !isLossy && !history.some(isNear);
}

/**
 * [SIM20] Whether a new controller took over before the run's own controller had skipped or run a later time.
 * `isUndisturbed` misses this, because a drain is recorded when it begins and may hand over seconds later.
 */
function isLeftToNextController(
  { saves, calls }: Schedule,
  dueMs: number,
  endedUs: number,
): boolean {
  const accepted = firstSaveOf(queueKeyOf(calls.get(dueMs)?.[0]?.run ?? ''), saves);
  const markKey = accepted?.keys.find((key) => key.startsWith(MARK_PREFIX));
  if (accepted === undefined || markKey === undefined) return false;
  const later = saves.slice(saves.indexOf(accepted) + 1);
  const hasDecided = firstSaveOf(markKey, later)?.term === accepted.term;
  return (
    !hasDecided && later.some(({ term, atUs }) => term > accepted.term && atUs < endedUs + NEAR_US)
  );
}

function* notGoingOn({ step, effects, saves, calls, jump, meet }: Schedule): Iterable<Violation> {
  const { name, due } = step;
  if (!('everyMs' in due)) {
    if (calls.size === 0) yield alarm('stopped', `${name} has never run`);
    return;
  }
  const times = [...calls.keys()];
  const leap = jump !== undefined && jump.byMs > CATCH_UP_MS_MAX ? jump : undefined;
  for (const [at, dueMs] of times.slice(0, -1).entries()) {
    const nextMs = times[at + 1] ?? dueMs;
    const isLeap = leap !== undefined && nextMs - dueMs > CATCH_UP_MS_MAX;
    meet('after five minutes only the newest time runs', isLeap);
    const run = calls.get(dueMs)?.at(-1)?.run ?? '';
    if (nextMs > dueMs + due.everyMs && !isLeap && !wasSlow(run, due.everyMs, saves))
      yield alarm('skipped', `${name} has skipped the time after ${isoTimeOf(dueMs)}`);
  }
  const isLeaptOver = (dueMs: number): boolean =>
    leap !== undefined &&
    virtualUsOf(dueMs) > leap.atUs &&
    virtualUsOf(dueMs + due.everyMs - leap.byMs) < leap.atUs;
  if (times.some(isLeaptOver))
    yield alarm('not-skipped', `${name} has caught up with times that were too old`);
  if (Math.max(...times) <= effects.healedAtMs)
    yield alarm('stopped', `${name} has not run after ${isoTimeOf(effects.healedAtMs)}`);
}

/** Whether the run outlasted the interval, and its controller lived to move the mark after that. */
function wasSlow(run: string, everyMs: number, saves: readonly ControllerSavedEntry[]): boolean {
  const accepted = firstSaveOf(queueKeyOf(run), saves);
  if (accepted === undefined) return false;
  const slowUs = accepted.atUs + everyMs * 1000;
  return (
    (firstSaveOf(HISTORY_PREFIX + run, saves)?.atUs ?? Infinity) >= slowUs &&
    saves.some((save) => save.term === accepted.term && save.atUs >= slowUs && hasMark(save))
  );
}
