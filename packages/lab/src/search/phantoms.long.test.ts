import { type AnomalyName, conclusionOf, ruleAgainst } from '@stormglass/contract/lab';
import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { judgeSchedule } from '../rules/judge-schedule.ts';
import { code, experimentOf } from '../testkit/lab-experiments.ts';
import { searchExperiment } from './search-experiment.ts';

function twoRuns(anomaly: AnomalyName, a: string, b: string, level: string, steps = '') {
  const experiment = experimentOf({ a: `(cloud) => { ${a} }` }, [], {
    level,
    data: [
      { key: 'b:1', value: { day: 'mon', at: 1 } },
      { key: 'b:2', value: { day: 'tue', at: 1 } },
      { key: 'b:3', value: { day: 'tue', at: 2 } },
    ],
    indexes: [{ name: 'days', prefix: 'b:', fields: ['day', 'at'] }],
    runs: [{ name: 'other', function: 'b' }],
    rule: ruleAgainst(anomaly),
    schedule: steps
      .split(', ')
      .filter(Boolean)
      .map((step) => `${step[0] === 'a' ? 'main.a@w1' : 'other.b@w2'} ${step.slice(2) || 'call'}`)
      .join('\n'),
  });
  experiment.functions.push(...experimentOf({ b: `(cloud) => { ${b} }` }).functions);
  return experiment;
}

const of = (day: string, more = '') => `{ index: 'days', where: { day: '${day}' }, ${more} }`;
const put = (key: string, day: string, at = 5) =>
  `await cloud.put('${key}', { day: '${day}', at: ${at} })`;
const book = (key: string, day = 'mon') =>
  `if ((await cloud.count(${of(day)})) < 3) ${put(key, day)}`;
const page = (key: string, at: number) =>
  `await cloud.query(${of('tue', 'limit: 1')}); ${put(key, 'tue', at)}`;
const capped = (key: string) => `await cloud.count(${of('tue', 'limit: 1')}); ${put(key, 'tue')}`;
const leave = (key: string) => `if ((await cloud.count(${of('tue')})) > 1) ${put(key, 'wed')}`;
const BUMP = `const { rows: [row] } = await cloud.query(${of('mon')}); await cloud.put(row.key, { ...row.value, by: cloud.id })`;
const TWICE = `await cloud.count(${of('mon')}); await cloud.count(${of('mon')})`;

test.each([
  ['writeSkew', 'both insert into the range', book('b:a'), book('b:b'), 'a count, b, a', 'broken'],
  ['writeSkew', 'one inserts after the other', book('b:a'), book('b:b'), 'a, b', 'holds'],
  ['writeSkew', 'each has another day', book('b:a'), book('b:b', 'tue'), 'a count, b, a', 'holds'],
  [
    'writeSkew',
    'both move a key into the range',
    book('b:2'),
    book('b:3'),
    'a count, b, a',
    'broken',
  ],
  ['writeSkew', 'both move a key out of it', leave('b:2'), leave('b:3'), 'a count, b, a', 'broken'],
  [
    'writeSkew',
    'both insert within the page',
    page('b:a', 0),
    page('b:b', 0),
    'a query, b, a',
    'broken',
  ],
  [
    'writeSkew',
    'both insert beyond the page',
    page('b:a', 9),
    page('b:b', 9),
    'a query, b, a',
    'holds',
  ],
  [
    'writeSkew',
    'both insert beyond a limit',
    capped('b:a'),
    capped('b:b'),
    'a count, b, a',
    'holds',
  ],
  ['writeSkew', 'both change the row that they have read', BUMP, BUMP, 'a query, b, a', 'broken'],
  [
    'unequalReread',
    'an insert comes between two counts',
    TWICE,
    put('b:a', 'mon'),
    'a count, b, a',
    'broken',
  ],
  ['unequalReread', 'it is of another day', TWICE, put('b:a', 'tue'), 'a count, b, a', 'holds'],
] as const)('%s: %s', async (anomaly, _, a, b, steps, status) => {
  const { verdict } = await judgeSchedule(twoRuns(anomaly, a, b, 'lww', steps), code);
  expect(verdict!.status).toBe(status);
});

test.each(allLevels)(
  'a search finds the phantom unless the level is serializable: %s',
  async (level) => {
    const result = await searchExperiment(
      twoRuns('writeSkew', book('b:a'), book('b:b'), level),
      code,
    );
    expect(conclusionOf(result)).toBe(level === 'serializable' ? 'holds' : 'broken');
  },
);
