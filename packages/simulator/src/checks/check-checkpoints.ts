/**
 * Judges runs with read-only segments by their trails (docs/internals/runs.md#read-only-segments).
 */
import { isRecord } from '@stormglass/control';
import type { SimHistory } from '../history/history.ts';
import { checkpointKeyOf, type CheckpointsStep, nodeCallOf } from '../schedule/checkpoints-step.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { type Meet, type PromiseName, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

const START_PROMISES: Readonly<Record<CheckpointsStep['startedBy'], PromiseName>> = {
  request: 'a read-only segment runs again unseen: after a request',
  'request with key': 'a read-only segment runs again unseen: after a request',
  function: 'a read-only segment runs again unseen: after a note',
  flush: 'a read-only segment runs again unseen: after a note',
  schedule: 'a read-only segment runs again unseen: after a due time',
};

const timesOf = (trail: unknown): readonly unknown[] =>
  isRecord(trail) && Array.isArray(trail['timesUs']) ? trail['timesUs'] : [];

function* wrongRun(
  history: SimHistory,
  step: CheckpointsStep,
  values: ReadonlyMap<string, string>,
  meet: Meet,
): Generator<string> {
  const { name, nodes } = step;
  const valueAt = (part: Parameters<typeof checkpointKeyOf>[1]): unknown =>
    JSON.parse(values.get(checkpointKeyOf(name, part)) ?? 'null');
  const requests = history
    .filter((one) => one.kind === 'requested')
    .filter((one) => one.name === name);
  const lookUps = history
    .filter((one) => one.kind === 'looked-up')
    .filter((one) => one.name === name);
  const hasAsked = (what: string): boolean => requests.some((request) => request.what === what);
  const isAnswered = (what: string): boolean =>
    requests.some((request) => request.what === what && request.outcome === 'ok');

  const shown = lookUps.flatMap(({ waits = [] }) => waits.map(([, question]) => timesOf(question)));
  const trails = [...shown, timesOf(valueAt('trail'))];
  for (const [at, { writes }] of nodes.entries()) {
    const times = new Set(trails.flatMap((trail) => trail[at] ?? []));
    const [time = valueAt(at)] = times;
    if (times.size > 1) yield `has shown the checkpoint of node ${at}, and continued with another`;
    else if (writes && time !== valueAt(at))
      yield `has continued with a result of node ${at} whose write has not taken effect`;
  }

  const ends = Number(valueAt('ends'));
  const status = lookUps.findLast(({ isLast }) => isLast)?.status;
  const mustEnd = (isAnswered('checkpoints') || lookUps.length > 0) && !hasAsked('cancel');
  const isRight =
    status === 'cancelled'
      ? hasAsked('cancel') && ends === 0
      : (status ?? 'succeeded') === 'succeeded' && (mustEnd || status ? ends === 1 : ends <= 1);
  if (!isRight) yield `is ${status ?? 'unknown'}, and its last node has taken effect ${ends} times`;

  const calls = history.filter((one) => one.kind === 'service-call');
  const hasRunAgain = nodes.some(
    ({ writes }, at) =>
      !writes && calls.filter((call) => call.name === nodeCallOf(name, at)).length > 1,
  );
  const wasFull = history.some((one) => one.kind === 'disturbance' && one.isFull === true);
  if (!hasRunAgain) return;
  meet(START_PROMISES[step.startedBy], shown.length > 0);
  meet('a read-only segment runs again unseen: with a full disk', wasFull);
  meet('a read-only segment runs again unseen: with a hold', isAnswered('hold'));
  meet('a read-only segment runs again unseen: with a cancellation', isAnswered('cancel'));
}

export function checkCheckpoints(
  history: SimHistory,
  { clients }: Pick<Scenario, 'clients'>,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const values = history.find((entry) => entry.kind === 'effects')?.values;
  if (values === undefined) return [];
  return clients
    .flat()
    .filter((step) => step.do === 'checkpoints')
    .flatMap((step) =>
      Array.from(wrongRun(history, step, values, meet), (what) => ({
        kind: 'checkpoint',
        sentence: `${step.name} ${what}`,
      })),
    );
}
