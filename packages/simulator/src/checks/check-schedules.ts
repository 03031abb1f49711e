/**
 * The promises of a schedule: each due time runs once, and the schedule goes on after every fault
 * (docs/triggers.md#schedules).
 */
import type { EffectsEntry, ServiceCallEntry } from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { dueNameOf, type ScheduleStep } from '../schedule/service-steps.ts';
import { effectOf, queueKeyOf } from './check-accepted.ts';
import type { Violation } from './violation.ts';

const MARK_PREFIX = 'schedule/';

export function checkSchedules(history: SimHistory, { clients }: Scenario): readonly Violation[] {
  const effects = history.find((entry) => entry.kind === 'effects');
  if (effects === undefined) return [];
  const steps = clients.flat().filter((step) => step.do === 'schedule');
  const calls = history.filter((entry) => entry.kind === 'service-call');
  return [...new Map(steps.map((step) => [step.name, step])).values()].flatMap((step) => {
    const own = calls.filter(({ name }) => name === step.name);
    const byTime = Map.groupBy(own, ({ scheduledAt = '' }) => scheduledAt);
    const isPut = history.some(
      (one) => one.kind === 'requested' && one.name === step.name && one.outcome === 'ok',
    );
    const timesMs = [...byTime.keys()].map((time) => Date.parse(time)).toSorted((a, b) => a - b);
    return [
      ...[...byTime].flatMap(([time, ofTime]) =>
        notOnce(dueNameOf(step.name, time), ofTime, effects, history),
      ),
      ...(isPut ? notGoingOn(step, timesMs, effects) : []),
    ];
  });
}

function notOnce(
  name: string,
  calls: readonly ServiceCallEntry[],
  effects: EffectsEntry,
  history: SimHistory,
): readonly Violation[] {
  const { count, torn } = effectOf(effects, name);
  const runs = [...new Set(calls.map(({ run }) => run))];
  // An idempotency record hides a second run for a day. Only the mark prevents it after a longer stop.
  const unmarked = runs.filter((run) => {
    const first = history
      .filter((entry) => entry.kind === 'controller-saved')
      .find(({ keys }) => keys.includes(queueKeyOf(run)));
    return first?.keys.some((key) => key.startsWith(MARK_PREFIX)) !== true;
  });
  return [
    ...(count === 1 ? torn : [`${name} has taken effect ${count} times`]),
    ...(runs.length > 1 ? [`${name} has run as ${runs.join(' and ')}`] : []),
    ...unmarked.map((run) => `${name} has run as ${run}, which was not saved with its mark`),
  ].map((sentence) => ({ kind: 'due-time', sentence }));
}

/** The functions are much shorter than their intervals, so no time may be skipped. */
function notGoingOn(
  { name, due }: ScheduleStep,
  timesMs: readonly number[],
  { healedAtMs }: EffectsEntry,
): readonly Violation[] {
  const alarm = (kind: string, what: string): Violation => ({ kind, sentence: `${name} ${what}` });
  if (!('everyMs' in due)) return timesMs.length > 0 ? [] : [alarm('stopped', 'has never run')];
  const skipped = timesMs.slice(0, -1).filter((ms) => !timesMs.includes(ms + due.everyMs));
  const goesOn = timesMs.some((ms) => ms > healedAtMs);
  return [
    ...skipped.map((ms) => alarm('skipped', `has skipped the time after ${timeOf(ms)}`)),
    ...(goesOn ? [] : [alarm('stopped', `has not run for a time after ${timeOf(healedAtMs)}`)]),
  ];
}

const timeOf = (ms: number): string => new Date(ms).toISOString();
