import type { LabResponse } from '@stormglass/contract/lab';
import { expect, test } from 'vitest';
import { code, experimentOf } from '../testkit/lab-experiments.ts';
import { playExperiment } from './play-experiment.ts';

const URL = 'https://pay.example/charges';
const CHARGE = `(await fetch('${URL}', { method: 'POST' })).json()`;
const twice = `() => [await ${CHARGE}, await ${CHARGE}]`;

const play = (source: string, responses: LabResponse[], lines: string[], furtherSteps = 50) =>
  playExperiment(experimentOf({ a: source }, [], { responses, schedule: lines.join('\n') }), code, {
    furtherSteps,
  });

test('a request is a step, and a new attempt gets the recorded response', async () => {
  const responses = [1, 2, 3].map((id) => ({ url: URL, body: { id } }));
  const played = await play(twice, responses, ['main.a@w1 fetch', 'crash w1']);
  expect(played.runs).toMatchObject([{ attempts: 2, results: { a: [{ id: 1 }, { id: 2 }] } }]);
  expect(played.steps.filter(({ line }) => line.endsWith(' fetch'))).toHaveLength(3);
  expect(played.records.filter(({ kind }) => kind === 'fetch.finished')).toMatchObject([
    { attempt: 1, status: 200, replayed: false },
    { attempt: 2, replayed: true },
    { attempt: 2, replayed: false },
  ]);
});

test('a request without a response waits, and the play names it', async () => {
  const other = [{ url: URL, method: 'GET' }];
  const waiting = await play(twice, other, ['main.a@w1 fetch'], 0);
  expect(waiting.unanswered).toEqual([{ node: 'a', method: 'POST', url: URL }]);
  const any = [...other, { url: 'https://pay.example/*', body: 7 }];
  expect(await play(twice, any, [])).toMatchObject({
    unanswered: [],
    runs: [{ results: { a: [7, 7] } }],
  });
});

test('a signal ends a request that waits', async () => {
  const source = `() => fetch('${URL}', { signal: AbortSignal.timeout(100) }).catch((e) => e.name)`;
  expect(await play(source, [], [])).toMatchObject({ runs: [{ results: { a: 'TimeoutError' } }] });
});
