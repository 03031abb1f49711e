import type { ObjectiveStatus, ScalingSample } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { heightOf, marksOf, pathOf, plotsOf, plotText } from './plots.ts';
import {
  budgetText,
  decisionRowsOf,
  headlineOf,
  missedPeriodsOf,
  missedText,
  timePartsOf,
} from './scaling-view.ts';
import { bodyOf, formOf } from './settings-form.ts';

const met: ObjectiveStatus = {
  of: 'cluster',
  percentile: 99,
  limitMs: 60,
  nowMs: 31,
  isMet: true,
  budgetLeft: 1,
};
const settings = { machinesMin: 1, machinesMax: 4, isPaused: false };
const axis = { fromMs: 0, toMs: 100_000, left: 0, right: 100 };
const at = (seconds: number) => new Date(seconds * 1_000).toISOString();

/** One every 15 s, with these latencies; `undefined` for a period without calls. */
const samplesOf = (...latencies: (number | undefined)[]): ScalingSample[] =>
  latencies.map((nowMs, index) => ({
    ...{ at: at(15 * (index + 1)), callsPerSecond: 10, workersLoad: 2.3, storageLoad: 0.1 },
    ...{ machines: 1, wanted: 1 + index },
    objectives: nowMs === undefined ? [] : [{ ...met, nowMs, isMet: nowMs <= 60 }],
  }));

test('the headline names the objective that is missed, or else the machines', () => {
  const headline = (wanted: number, ...objectives: ObjectiveStatus[]) =>
    headlineOf({ machines: 1, wanted, why: '', unmet: [], objectives, settings });
  expect(headline(1, met)).toBe('Calls take 31 ms of the allowed 60');
  expect(headline(1, met, { ...met, of: 'dags/timeline', nowMs: 80, isMet: false })).toBe(
    'Calls of timeline take 80 ms, but the limit is 60',
  );
  expect(headline(1, { ...met, nowMs: 0 })).toBe('1 machine serves, as wanted');
  expect(headline(3)).toBe('3 machines are wanted, and 1 serves');
});

test('missed samples that follow each other are one stretch', () => {
  const periods = missedPeriodsOf(samplesOf(90, 30, 90, 90, undefined), 'cluster');
  expect(periods).toEqual([
    { fromMs: 0, toMs: 15_000 },
    { fromMs: 30_000, toMs: 60_000 },
  ]);
  expect(missedText(periods)).toBe('Not met for 45 s, in 2 stretches');
});

test('an outage between two samples lowers the machines from the silence until the join', () => {
  const cost = { wasController: false, waiting: 0, waited: 0, failed: 0, longestMs: 0, calls: [] };
  const plots = plotsOf(
    samplesOf(1, 1, 1).map((sample) => ({ ...sample, machines: 3 })),
    met,
    {
      outages: [{ ...cost, machine: 'm2', silentAt: at(28), lostAt: at(32) }],
      changes: [{ at: at(40), change: 'machine-joined', id: 'm2' }],
      countsCutOff: false,
    },
  );
  expect(plots.at(-1)!.series[0]!.points).toEqual([
    [15_000, 3],
    [28_000, 2],
    [30_000, 2],
    [40_000, 3],
    [45_000, 3],
  ]);
});

test('a chart holds all its values, breaks its line without calls, and says the same in words', () => {
  const [latency, , load] = plotsOf(samplesOf(30, 900, undefined, 40), met, {
    changes: [],
    outages: [],
    countsCutOff: false,
  });
  expect(latency!.ticks).toEqual([10, 100, 1_000]);
  expect(heightOf(latency!, 100)).toBe(0.5);
  expect(load!.ticks).toEqual([0, 100, 200, 300]);
  expect(pathOf(latency!.series[0]!, axis, Number)).toBe('M15.0 30.0h0L30.0 900.0M60.0 40.0h0');
  expect(plotText(latency!)).toBe(
    'Latency of all calls. p99: from 30 to 900 ms, last 40 ms. objective: 60 ms. Not met for 15 s.',
  );
});

test('decisions keep their numbers when old ones leave the chart, and near ones share a mark', () => {
  const rows = decisionRowsOf(
    [
      { type: 'machines', at: at(-5), why: '', add: 1, wanted: 2 },
      { type: 'machines', at: at(10), why: '', add: 2, wanted: 4 },
      { type: 'replicas', at: at(11), why: '', key: 'likes', replicas: 3 },
      { type: 'machines', at: at(90), why: '', add: -1, wanted: 3 },
    ],
    axis,
  );
  expect(rows.map(({ title }) => title)).toEqual([
    '2 machines more: 4 wanted',
    'is on 3 storage nodes',
    '1 machine fewer: 3 wanted',
  ]);
  expect(marksOf(rows, axis).map(({ text }) => text)).toEqual(['2–3', '4']);
});

test('the budget is in minutes, and the time in shares', () => {
  expect([1, 0.61, 0.01, 0].map(budgetText)).toEqual([
    '43 of 43 min',
    '26 of 43 min',
    'under 1 of 43 min',
    'used up',
  ]);
  const time = { waitingMs: 1, computingMs: 6, readingMs: 0, storingMs: 1 };
  expect(timePartsOf({ ...met, time }).map(({ share }) => share)).toEqual([0.125, 0.75, 0, 0.125]);
});

test('the form gives back its settings, removes an empty objective, and names a mistake', () => {
  const objective = { p95Ms: 20, rate: 100 };
  const form = formOf({ ...settings, objective });
  expect(bodyOf(form)).toEqual({ machinesMin: 1, machinesMax: 4, objective });
  expect(bodyOf({ ...form, limit: '', rate: '' })).toMatchObject({ objective: null });
  expect(bodyOf({ ...form, min: '5' })).toBe('The minimum is above the maximum.');
  expect(bodyOf({ ...form, max: '2.5' })).toContain('whole numbers');
  expect(bodyOf({ ...form, limit: 'soon' })).toContain('the limit');
  expect(bodyOf({ ...form, rate: '0' })).toContain('the rate');
});
