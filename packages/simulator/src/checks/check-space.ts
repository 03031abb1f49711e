/**
 * The promises of a limited space: each run takes effect once, whole, and in its space alone; runs do not
 * overlap; and the space keeps to its quota. Each run puts one key with its name, and adds 1 to a counter.
 */
import { type Key, SPACE_LIMITS } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { SpaceEntry, WaitedEntry } from '../history/service-entries.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { isSpaceRun, stepOfTry } from '../schedule/tries.ts';
import { COUNTER } from '../workload/drawn-plan.ts';
import { outcomesOf } from './outcomes.ts';
import type { Violation } from './violation.ts';

/** A refusal may count the reservation of a run that has failed since, beside the refused key itself. */
const REFUSED_KEYS_MAX = 2;
const KEY_BYTES_MAX = 50;

export function checkSpace(history: SimHistory, scenario: Scenario): readonly Violation[] {
  const space = history.find((entry) => entry.kind === 'space');
  if (space === undefined) return [];
  const requests = history
    .filter((entry) => entry.kind === 'waited')
    .filter(({ invocation }) => isSpaceRun(invocation));
  return [
    ...wrongContents(space, outcomesOf(history, scenario)),
    ...wrongUsage(space, requests, scenario.space?.roomBytes),
    ...overlaps(history, requests),
  ].map((sentence) => ({ kind: 'space', sentence }));
}

function wrongContents(
  { values }: SpaceEntry,
  outcomes: ReturnType<typeof outcomesOf>,
): readonly string[] {
  const keys: readonly Key[] = values.map(([key]) => key).filter((key) => key !== COUNTER);
  const counted = Number(values.find(([key]) => key === COUNTER)?.[1] ?? 0);
  const lost = [...outcomes].filter(
    ([step, outcome]) => isSpaceRun(step) && outcome === 'ok' && !keys.includes(step),
  );
  const strange = keys.filter((key) => !isSpaceRun(key) || outcomes.get(key) === 'failed');
  return [
    ...lost.map(([step]) => `${step} has succeeded, but its key is missing`),
    ...strange.map((key) => `The space has ${key}, which no run has committed there`),
    ...(counted === keys.length ? [] : [`${keys.length} runs of the space counted to ${counted}`]),
  ];
}

function wrongUsage(
  { values, usage }: SpaceEntry,
  requests: readonly WaitedEntry[],
  roomBytes: number = SPACE_LIMITS.bytes,
): readonly string[] {
  const bytes = values.reduce((sum, [key, value]) => sum + key.length + value.length, 0);
  const hasRoom = bytes + REFUSED_KEYS_MAX * KEY_BYTES_MAX <= roomBytes;
  const refused = requests.filter(({ failure }) => hasRoom && failure?.type === 'space-full');
  return [
    ...(bytes > roomBytes ? [`The space holds ${bytes} bytes, and has room for ${roomBytes}`] : []),
    ...(usage.bytes === bytes && usage.keys === values.length
      ? []
      : [
          `The space holds ${values.length} keys of ${bytes} bytes, and reports ${usage.keys} of ${usage.bytes}`,
        ]),
    ...refused.map(({ invocation }) => `${invocation} was refused, although the space had room`),
  ];
}

/** Looks only at attempts that have succeeded, since the workers of an ended machine may run on. */
function overlaps(history: SimHistory, requests: readonly WaitedEntry[]): readonly string[] {
  const calls = history.filter((entry) => entry.kind === 'space-call');
  const spans = requests
    .flatMap(({ run, invocation, failure }) => {
      if (run === undefined || run.invocation !== invocation || failure !== undefined) return [];
      const own = calls.filter(
        (call) => call.invocation === invocation && call.attempt === run.attempts,
      );
      const times = own.map(({ atUs }) => atUs);
      return { step: stepOfTry(invocation), fromUs: Math.min(...times), toUs: Math.max(...times) };
    })
    .toSorted((a, b) => a.fromUs - b.fromUs);
  return spans.flatMap(({ step, fromUs }, index) => {
    const before = spans[index - 1];
    return before !== undefined && fromUs < before.toUs ? `${step} ran beside ${before.step}` : [];
  });
}
