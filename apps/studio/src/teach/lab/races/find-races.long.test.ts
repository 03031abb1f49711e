/** Find races, from a real server's DAGs and history to the sentences of each card. */
import { deleteKey, putIndex, unwrap } from '@stormglass/client';
import { blindSpotsText } from '@stormglass/contract/lab';
import {
  anomalyTitle,
  blindSpotsOf,
  preventionText,
  type RaceReport,
  racesHeadline,
  remedyText,
} from '@stormglass/lab/races';
import { expect, test } from 'vitest';
import { simulateInProcess } from '../../../base/backend/simulator/testkit/simulate-in-process.ts';
import { fakeBackend } from '../../../base/backend/testkit/fake-backend.ts';
import { startRealServer } from '../../../base/backend/testkit/real-server.ts';
import { changeForm } from '../../../base/document/run-form-store.ts';
import { sentenceText } from '../../../base/text/event-sentence.ts';
import { MissingInputs } from '../open/dag-experiment.ts';
import { loadAddressed } from '../open/load-addressed.ts';
import { startFinding } from './start-finding.ts';

const { api } = await startRealServer();
const backend = fakeBackend(api.client);
simulateInProcess();

const chain = (from: string, to: string, parameter: string) => ({
  nodes: [from, to].map((id) => ({ id, function: id })),
  edges: [{ from, to, parameter }],
});

async function experimentOf(dag: string) {
  await api.settled();
  return (await loadAddressed(backend, { dag }, new AbortController().signal)).experiment;
}

/** The report at its end, or as soon as `isEnough` accepts it. */
async function reportOf(dag: string, isEnough = (_report: RaceReport) => false) {
  const { store, stop } = startFinding(await experimentOf(dag), backend);
  const report = await new Promise<RaceReport>((resolve) => {
    store.subscribe((now) => (now.status === 'done' || isEnough(now)) && resolve(now));
  });
  stop();
  return report;
}

const cardsOf = ({ races, status }: RaceReport) =>
  races.map((race) => {
    const find = { anomaly: race.anomaly, witnesses: race.interleaving.verdict.witnesses };
    return {
      name: `${anomalyTitle(find)} against ${race.pairing.rival}`,
      title: sentenceText(race.story.title),
      ending: sentenceText(race.story.ending),
      outcomes: race.story.runs.map(({ outcome }) => sentenceText(outcome)),
      prevention: preventionText(race, status === 'searching'),
      remedy: remedyText(find),
    };
  });

type Card = ReturnType<typeof cardsOf>[number];

/** The first card that `isWanted` accepts, once all levels have been tried for it. */
async function cardOf(dag: string, isWanted: (card: Card) => boolean, needsLevels = true) {
  const pick = (report: RaceReport) => cardsOf(report).find(isWanted);
  const isComplete = (card?: Card) =>
    card !== undefined && !(needsLevels && card.prevention.includes('Trying'));
  return pick(await reportOf(dag, (report) => isComplete(pick(report))));
}

const named = (name: string) => (card: Card) => card.name === name;

test('a seat that is sold already is sold twice', async () => {
  await api.putKey('seats:LH42', 1);
  await api.putFunction(
    'checkSeats',
    `export default async (flight, cloud) => ({ flight, left: await cloud.get('seats:' + flight) })`,
  );
  await api.putFunction(
    'reserveSeat',
    `export default async (found, cloud) => {
      if (found.left < 1) return 'sold out';
      await cloud.put('seats:' + found.flight, found.left - 1);
      return 'booked';
    }`,
  );
  await api.putDag('booking', {
    ...chain('checkSeats', 'reserveSeat', 'found'),
    consistency: 'causal',
  });
  await api.invokeDag('booking', { checkSeats: { flight: 'LH42' } });
  expect(
    await cardOf('booking', named('Lost update against a second run of itself')),
  ).toMatchObject({
    title: 'Two runs of booking both read seats:LH42 = 1, and both write seats:LH42 = 0.',
    outcomes: ['returns "booked"', 'returns "booked"'],
    prevention: 'Serializable prevents it.',
    remedy: expect.stringContaining('cloud.update'),
  });
});

test('a DAG that never ran needs its inputs, and meets the writer of its key', async () => {
  await api.putKey('tier:gold', 'pro');
  await api.putKey('tier:none', 'free');
  await api.putFunction(
    'setPlan',
    `export default async (user, tier, cloud) => cloud.put('plan:' + user, await cloud.get('tier:' + tier))`,
  );
  for (const tier of ['none', 'gold']) await api.invokeFunction('setPlan', { user: 7, tier });
  await api.putFunction(
    'pageHead',
    `export default async (user, cloud) => { await cloud.get('plan:' + user); return user }`,
  );
  await api.putFunction('pageBody', `export default (user, cloud) => cloud.get('plan:' + user)`);
  await api.putDag('planPage', { ...chain('pageHead', 'pageBody', 'user'), consistency: 'lww' });
  await expect(experimentOf('planPage')).rejects.toThrow(MissingInputs);

  changeForm('planPage', { texts: new Map([['pageHead-user', '7']]) });
  const card = await cardOf('planPage', named('Non-repeatable read against setPlan'));
  expect(card?.title).toContain('plan:7 = "free"');
  expect(card?.title).toContain('plan:7 = "pro"');
  expect(card?.prevention).toBe('Repeatable read, Causal cut and Serializable prevent it.');
});

test('the inputs of earlier runs show a write skew', async () => {
  for (const doctor of ['ann', 'ben']) await api.putKey(`on-call:${doctor}`, true);
  await api.putFunction(
    'signOff',
    `export default async (me, cloud) => {
      const other = await cloud.get('on-call:' + (me === 'ann' ? 'ben' : 'ann'));
      if (other && (await cloud.get('on-call:' + me))) await cloud.put('on-call:' + me, false);
    }`,
  );
  await api.putDag('rota', { nodes: [{ id: 'signOff', function: 'signOff' }], consistency: 'lww' });
  for (const me of ['ann', 'ben']) await api.invokeDag('rota', { signOff: { me } });
  const card = await cardOf('rota', named('Write skew against itself with other inputs'), false);
  expect(card?.title).toContain('on-call:ann = false');
  expect(card?.title).toContain('on-call:ben = false');
});

test('a key that was written long ago has its race too', async () => {
  await api.putFunction(
    'setFare',
    `export default (line, fare, cloud) => cloud.put('fare:' + line, fare)`,
  );
  for (const line of ['bus', 'tram']) await api.invokeFunction('setFare', { line, fare: 3 });
  await api.putFunction(
    'quoteFares',
    `export default async (cloud) =>
      [await cloud.get('fare:tram'), await cloud.get('fare:bus'), await cloud.get('fare:bus')]`,
  );
  await api.putDag('fares', {
    nodes: [{ id: 'quote', function: 'quoteFares' }],
    consistency: 'lww',
  });
  const card = await cardOf(
    'fares',
    named('Non-repeatable read in one node against setFare'),
    false,
  );
  expect(card?.title).toContain('fare:bus = 3');
});

test('a room that a list finds empty is booked twice, whether or not it is taken by now', async () => {
  await api.putFunction(
    'bookRoom',
    `export default async (who, cloud) => {
      if ((await cloud.list('booking:a:')).length === 0) await cloud.put('booking:a:' + who, true);
    }`,
  );
  await api.putDag('room', { nodes: [{ id: 'book', function: 'bookRoom' }], consistency: 'lww' });
  for (const who of ['ann', 'ben']) await api.invokeDag('room', { book: { who } });
  const textOf = (card?: Card) => `${card?.title} ${card?.ending}`;
  for (const isEmptied of [false, true]) {
    if (isEmptied) await unwrap(deleteKey(api.client, 'booking:a:ann'));
    const card = await cardOf(
      'room',
      (one) => one.name.startsWith('Write skew') && textOf(one).includes('booking:a:ann = true'),
    );
    expect(textOf(card)).toContain('Two runs of room both list no key under booking:a:.');
    expect(textOf(card)).toContain('booking:a:ben = true');
    expect(card?.prevention).toBe('Serializable prevents it.');
  }
});

test('a count over an index of the server admits one booking too many, except at serializable', async () => {
  await unwrap(putIndex(api.client, 'slots', { prefix: 'slot:', fields: ['day'] }));
  for (const day of ['mon', 'tue']) await api.putKey(`slot:${day}`, { day });
  await api.putFunction(
    'bookSlot',
    `export default async (who, cloud) => {
      const taken = await cloud.count({ index: 'slots', where: { day: 'mon' } });
      if (taken < 2) await cloud.put('slot:' + who, { day: 'mon' });
    }`,
  );
  await api.putDag('slots', { nodes: [{ id: 'book', function: 'bookSlot' }], consistency: 'lww' });
  for (const who of ['ann', 'ben']) await api.invokeDag('slots', { book: { who } });
  await unwrap(deleteKey(api.client, 'slot:ann'));
  const card = await cardOf('slots', (one) => one.name.startsWith('Write skew'));
  expect(card?.title).toContain('both count 1 key under slot: where day = "mon"');
  expect(card?.prevention).toBe('Serializable prevents it.');
});

test('what the rules cannot see is named beside the verdict', async () => {
  await api.putFunction(
    'countVisit',
    `export default async (cloud) => {
      await cloud.merge('visits', cloud.lattice.counter(1));
      await cloud.send(cloud.id, 'counted');
    }`,
  );
  await api.putDag('visit', {
    nodes: [{ id: 'count', function: 'countVisit' }],
    consistency: 'lww',
  });
  const report = await reportOf('visit');
  expect(racesHeadline(report)).toBe('No race found, but not everything was judged.');
  expect(blindSpotsText(blindSpotsOf(report))).toContain('Not judged: the messages of cloud.send');
});
