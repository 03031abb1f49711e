import { startMockService } from '@stormglass/outbound/testkit';
import { expect, test } from 'vitest';
import { followWanted } from './local-scaler.ts';

test('the limits are sent until they are taken, and then the places follow what is wanted', async () => {
  const settings = { machinesMin: 1, machinesMax: 4, isPaused: false };
  const status = { machines: 1, why: 'Busy.', unmet: [], objectives: [], settings };
  const answers = [{ type: 'unavailable' }, { ...status, wanted: 3 }, { ...status, wanted: 2 }];
  const cluster = await startMockService((_, response) =>
    response.end(JSON.stringify(answers.shift())),
  );
  const places = [true, false, false, false].map((isWanted) => ({
    isWanted,
    want(value) {
      this.isWanted = value;
    },
  }));
  const stopping = new AbortController();
  const lines = [];
  await followWanted({
    places,
    limits: { machinesMin: 1, machinesMax: 4 },
    url: cluster.url,
    token: undefined,
    stopping: stopping.signal,
    print: (line) => lines.push(line) === 2 && stopping.abort(),
  });
  expect(cluster.received.map(({ method }) => method)).toEqual(['PUT', 'PUT', 'GET']);
  expect(lines).toEqual([
    'The cluster wants 3 machines. Busy.',
    'The cluster wants 2 machines. Busy.',
  ]);
  expect(places.map(({ isWanted }) => isWanted)).toEqual([true, true, false, false]);
});
