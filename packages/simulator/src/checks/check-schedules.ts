/**
 * The promises of a schedule: each due time runs once, and the schedule goes on after every fault
 * (docs/triggers.md#schedules).
 */
import { isoTimeOf, parseTime } from '@stormglass/control';
import {
  type ControllerSavedEntry,
  type EffectsEntry,
  HISTORY_PREFIX,
  type ServiceCallEntry,
} from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { dueNameOf, type ScheduleStep } from '../schedule/service-steps.ts';
import { effectOf, queueKeyOf } from './check-accepted.ts';
import type { Violation } from './violation.ts';

const MARK_PREFIX = 'schedule/';

const hasMark = (save: ControllerSavedEntry | undefined): boolean =>
  save?.keys.some((key) => key.startsWith(MARK_PREFIX)) === true;

const firstSaveOf = (key: string, saves: readonly ControllerSavedEntry[]) =>
  saves.find(({ keys }) => keys.includes(key));

export function checkSchedules(history: SimHistory, { clients }: Scenario): readonly Violation[] {
  const effects = history.find((entry) => entry.kind === 'effects');
  if (effects === undefined) return [];
  const steps = clients.flat().filter((step) => step.do === 'schedule');
  const calls = history.filter((entry) => entry.kind === 'service-call');
  const saves = history.filter((entry) => entry.kind === 'controller-saved');
  return [...new Map(steps.map((step) => [step.name, step])).values()].flatMap((step) => {
    const own = calls.filter(({ name }) => name === step.name);
    const byTime = Map.groupBy(own, ({ scheduledAt = '' }) => scheduledAt);
    const isPut = history.some(
      (one) => one.kind === 'requested' && one.name === step.name && one.outcome === 'ok',
    );
    return [
      ...[...byTime].flatMap(([time, ofTime]) =>
        notOnce(dueNameOf(step.name, time), ofTime, effects, saves),
      ),
      ...(isPut ? notGoingOn(step, own, effects, saves) : []),
    ];
  });
}

function notOnce(
  name: string,
  calls: readonly ServiceCallEntry[],
  effects: EffectsEntry,
  saves: readonly ControllerSavedEntry[],
): readonly Violation[] {
  const { count, torn } = effectOf(effects, name);
  const runs = [...new Set(calls.map(({ run }) => run))];
  // An idempotency record hides a second run for a day. Only the mark prevents it after a longer stop.
  const unmarked = runs.filter((run) => !hasMark(firstSaveOf(queueKeyOf(run), saves)));
  return [
    ...(count === 1 ? torn : [`${name} has taken effect ${count} times`]),
    ...(runs.length > 1 ? [`${name} has run as ${runs.join(' and ')}`] : []),
    ...unmarked.map((run) => `${name} has run as ${run}, which was not saved with its mark`),
  ].map((sentence) => ({ kind: 'due-time', sentence }));
}

function notGoingOn(
  { name, due }: ScheduleStep,
  calls: readonly ServiceCallEntry[],
  { healedAtMs }: EffectsEntry,
  saves: readonly ControllerSavedEntry[],
): readonly Violation[] {
  const alarm = (kind: string, what: string): Violation => ({ kind, sentence: `${name} ${what}` });
  if (!('everyMs' in due)) return calls.length > 0 ? [] : [alarm('stopped', 'has never run')];
  const runs = new Map(calls.map(({ scheduledAt = '', run }) => [parseTime(scheduledAt), run]));
  const lastMs = Math.max(...runs.keys());
  const beforeGaps = [...runs].filter(
    ([ms, run]) => ms < lastMs && !runs.has(ms + due.everyMs) && !wasSlow(run, due.everyMs, saves),
  );
  return [
    ...beforeGaps.map(([ms]) => alarm('skipped', `has skipped the time after ${isoTimeOf(ms)}`)),
    ...(lastMs > healedAtMs
      ? []
      : [alarm('stopped', `has not run after ${isoTimeOf(healedAtMs)}`)]),
  ];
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
