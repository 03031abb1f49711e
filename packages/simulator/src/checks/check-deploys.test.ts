import { expect, test } from 'vitest';
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import { deployKeyOf, type DeployStep } from '../schedule/deploy-step.ts';
import { exitNameOf } from '../schedule/exit-step.ts';
import { checkDeploys } from './check-deploys.ts';

type Entry = SimHistory[number];

const RUN = exitNameOf('d', 0);

const asked = (atUs: number, what: RequestedEntry['what'], name = RUN): Entry => ({
  kind: 'requested',
  atUs,
  sinceUs: atUs,
  what,
  name,
  outcome: 'ok',
});

const called = (atUs: number, name: string, run = 'r'): Entry => ({
  kind: 'service-call',
  atUs,
  name,
  run,
});

function sentencesOf(
  entries: Entry[],
  { fails = false, first = 1, version = 2, notified = 0 } = {},
) {
  const step: DeployStep = {
    do: 'deploy',
    name: 'd',
    level: 'lww',
    timeoutMs: 1_000,
    deploysAfterMs: 0,
    isRenamed: false,
    runs: [{ workMs: 0, resumesAfterMs: 0, fails }],
  };
  const values = new Map([
    [deployKeyOf(RUN, 'first'), `${first}`],
    [deployKeyOf(RUN, 'last'), '1'],
    [deployKeyOf(RUN, 'seen'), JSON.stringify({ version, answer: 'yes' })],
    [deployKeyOf('d', 'told'), `${notified}`],
  ]);
  const effects: Entry = { kind: 'effects', atUs: 1e9, healedAtMs: 0, values };
  const history = [asked(10, 'deployed run'), ...entries, effects];
  return checkDeploys(history, { clients: [[step]] }).map(({ sentence }) => sentence);
}

test('[MOVE1] a moved run continues with the new DAG, and repeats nothing', () => {
  const moved = [asked(20, 'move')];
  expect(sentencesOf(moved)).toEqual([]);
  expect(sentencesOf([], { version: 1 })).toEqual([]);
  expect(sentencesOf(moved, { version: 1 })).toEqual([expect.stringContaining('the old DAG')]);
  expect(sentencesOf(moved, { first: 2 })).toEqual([expect.stringContaining('first node 2 times')]);
});

test('[HOLD1] a run that is accepted on hold calls nothing until the hold ends', () => {
  const hold = [asked(5, 'hold', 'd'), asked(50, 'unhold', 'd')];
  expect(sentencesOf([...hold, called(60, `${RUN}/first`)])).toEqual([]);
  expect(sentencesOf([...hold, called(40, `${RUN}/first`)])).toEqual([
    expect.stringContaining('first node on hold'),
  ]);
});

test('[ALERT1] each failure is reported once, and a group has one run a minute', () => {
  const once = { fails: true, notified: 1 };
  expect(sentencesOf([called(20, 'd', 'a'), called(61e6, 'd', 'b')], once)).toEqual([]);
  expect(sentencesOf([called(20, 'd', 'a'), called(30e6, 'd', 'b')], once)).toEqual([
    expect.stringContaining('2 runs for one group'),
  ]);
  for (const notified of [0, 2])
    expect(sentencesOf([], { fails: true, notified })).toEqual([
      expect.stringContaining(`of ${notified} failures`),
    ]);
});
