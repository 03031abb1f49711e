import { committedWritesOf, judgeUpdates } from '@stormglass/contract';
import { type AnomalyName, ruleAgainst } from '@stormglass/contract/lab';
import { expect, test } from 'vitest';
import { code, experimentOf } from '../testkit/lab-experiments.ts';
import { playExperiment } from '../play/play-experiment.ts';
import { judgeSchedule } from './judge-schedule.ts';

/** Plays `a` as the main run and `b` as another. A step is `a` or `b` for a whole call, or has a verb. */
function twoRuns(anomaly: AnomalyName, a: string, b: string, steps: string, level: string) {
  const bodyOf = (body: string) => `(cloud) => { ${body} }`;
  const experiment = experimentOf({ a: bodyOf(a) }, [], {
    level,
    data: ['x', 'y'].map((key) => ({ key, value: 1 })),
    runs: [{ name: 'other', function: 'b' }],
    rule: ruleAgainst(anomaly),
    schedule: steps
      .split(', ')
      .map((step) => `${step[0] === 'a' ? 'main.a@w1' : 'other.b@w2'} ${step.slice(2) || 'call'}`)
      .join('\n'),
  });
  experiment.functions.push(...experimentOf({ b: bodyOf(b) }).functions);
  return experiment;
}

const judged = async (...plan: Parameters<typeof twoRuns>) =>
  (await judgeSchedule(twoRuns(...plan), code)).verdict!;

const SELL = `await cloud.put('x', (await cloud.get('x')) - 1)`;
const leave = (own: string, other: string) =>
  `if (await cloud.get('${other}')) await cloud.put('${own}', 0)`;
const APPEND = `await cloud.put('x', (await cloud.siblings('x')).length)`;
const COUNT = `await cloud.merge('n', cloud.lattice.counter(1)); await cloud.get('n')`;
const MOVE = `await cloud.put('x', 0); await cloud.put('y', 2)`;
const AUDIT = `await cloud.get('x'); await cloud.get('y')`;
const book = (who: string, room = 'room:') =>
  `if ((await cloud.list('${room}')).length === 0) await cloud.put('${room}${who}', 1)`;
const claim = (who: string) =>
  `await cloud.put('room:${who}', 1); if ((await cloud.list('room:')).length > 1) throw 'taken'`;
const remove = (own: string) =>
  `if ((await cloud.list('')).length > 1) await cloud.delete('${own}')`;
const update = (own: string) => `await cloud.list(''); await cloud.put('${own}', 5)`;
const append = (own: string) => `await cloud.list('', { limit: 1 }); await cloud.put('${own}', 5)`;
const [ANN, BEN] = [book('ann'), book('ben')];
const ORDER = `await cloud.put('order:1', 1); await cloud.put('x', 0)`;
const REPORT = `await cloud.list('order:'); await cloud.get('x')`;
const RELIST = `await cloud.list('order:'); await cloud.list('order:')`;
const PAGES = `await cloud.list('', { limit: 1 }); await cloud.list('', { after: 'x' })`;
const OPEN = `await cloud.get('order:1'); await cloud.list('order:'); await cloud.get('order:1')`;
const SELL_AND_FAIL = `${SELL}; await cloud.flush(); throw 'no card'`;
const IN_TWO = `await cloud.put('x', 0); await cloud.flush(); await cloud.put('y', 2)`;

test.each([
  ['writeSkew', 'both book an empty room', ANN, BEN, 'a list, b, a', 'broken'],
  ['writeSkew', 'one books after the other', ANN, BEN, 'a, b', 'holds'],
  ['writeSkew', 'each books another room', ANN, book('ben', 'hall:'), 'a list, b, a', 'holds'],
  ['writeSkew', 'both claim, then list', claim('a'), claim('b'), 'a put, a list, b, a', 'broken'],
  ['writeSkew', 'both list, then delete', remove('x'), remove('y'), 'a list, b, a', 'broken'],
  ['writeSkew', 'both change a listed key', update('x'), update('y'), 'a list, b, a', 'holds'],
  ['writeSkew', 'both insert beyond the page', append('z1'), append('z2'), 'a list, b, a', 'holds'],
  ['writeSkew', 'one fails after its flush', SELL_AND_FAIL, SELL, 'a get x, b, a', 'broken'],
  ['readSkew', 'a commit follows a list', REPORT, ORDER, 'a list, b, a', 'broken'],
  ['readSkew', 'a commit precedes a list', REPORT, ORDER, 'b, a', 'holds'],
  ['readSkew', 'a flush is a commit', AUDIT, IN_TWO, 'b put x, b flush, a, b', 'holds'],
  ['unequalReread', 'an insert comes between two lists', RELIST, ORDER, 'a list, b, a', 'broken'],
  ['unequalReread', 'two pages differ', PAGES, ORDER, 'a, b', 'holds'],
  ['olderRead', 'a listed key is absent in the cache', OPEN, ORDER, 'a get, b, a', 'broken'],
  ['olderRead', 'a listed key is there', OPEN, ORDER, 'b, a', 'holds'],
  ['writeSkew', 'both sell what both have read', SELL, SELL, 'a get x, b, a', 'broken'],
  ['writeSkew', 'one sells after the other', SELL, SELL, 'a, b', 'holds'],
  ['writeSkew', 'both leave', leave('x', 'y'), leave('y', 'x'), 'a get y, b, a', 'broken'],
  ['writeSkew', 'only one reads', SELL, MOVE, 'a get x, b, a', 'holds'],
  ['writeSkew', 'both ask for all siblings', APPEND, APPEND, 'a all x, b, a', 'holds'],
  ['writeSkew', 'both count, then look', COUNT, COUNT, 'a merge n, a get n, b, a', 'holds'],
  ['readSkew', 'a commit comes between two reads', AUDIT, MOVE, 'a get x, b, a', 'broken'],
  ['readSkew', 'a commit comes first', AUDIT, MOVE, 'b, a', 'holds'],
  ['readSkew', 'a commit comes last', AUDIT, MOVE, 'a, b', 'holds'],
] as const)('%s: %s', async (anomaly, _, a, b, steps, status) => {
  for (const level of ['lww', 'causal'])
    expect((await judged(anomaly, a, b, steps, level)).status).toBe(status);
});

test.each([
  [SELL, undefined],
  [`await cloud.put('z', 1, { ttlMs: 5000 })`, ['expiry']],
  [`await cloud.send(cloud.id, 1); await cloud.recv()`, ['mail']],
  [`await cloud.resume('far', 'ok'); await cloud.cancel('far')`, ['signal']],
])('a verdict names what the rules cannot see: %s', async (body, spots) => {
  const { status, blindSpots } = await judged('writeSkew', body, AUDIT, 'a, b', 'lww');
  expect([status, blindSpots]).toEqual(['holds', spots]);
});

test.each([
  [SELL, 'a get x, b, a', true],
  [SELL, 'a get x, a put x, b, a', true],
  [SELL, 'a, b', false],
  [APPEND, 'a all x, b, a', false],
  [`await cloud.put('x', 5); await cloud.get('x')`, 'a put x, b, a', false],
])('the history and the Lab agree on a lost update: %s in %s', async (body, steps, isLost) => {
  for (const level of ['lww', 'causal']) {
    const experiment = twoRuns('writeSkew', body, body, steps, level);
    const { records } = await playExperiment(experiment, code);
    const writes = committedWritesOf(records).get('x')!;
    const { missed, lost } = judgeUpdates(writes);
    const { verdict } = await judgeSchedule(experiment, code);
    expect(writes).toHaveLength(2);
    expect([verdict!.status === 'broken', missed.size, lost.size]).toEqual([
      isLost,
      +isLost,
      +isLost,
    ]);
  }
});

test('the witnesses of an anomaly name it, and who read and wrote', async () => {
  const { witnesses } = await judged('writeSkew', SELL, SELL, 'a get x, b, a', 'lww');
  expect(
    witnesses.map(({ anomaly, access, value }) => [anomaly, access?.run, access?.operation, value]),
  ).toEqual([
    ['writeSkew', 'other', 'get', 1],
    ['writeSkew', 'other', 'put', 0],
    ['writeSkew', 'main', 'get', 1],
    ['writeSkew', 'main', 'put', 0],
  ]);
});
