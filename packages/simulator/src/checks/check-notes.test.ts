import { expect, test } from 'vitest';
import { CALM_SCENARIO, type ClientStep } from '../schedule/scenario.ts';
import { violationsOfNotes } from './check-notes.ts';

const sentencesOf = (step: ClientStep, values: Record<string, number>): string[] =>
  violationsOfNotes(
    { ...CALM_SCENARIO, clients: [[step]] },
    new Map(Object.entries(values).map(([key, value]) => [`~/${key}`, `${value}`])),
  ).map(({ sentence }) => sentence);

test('[SVC6] a start that is lost, doubled, uncommitted or stale is found', () => {
  const step = {
    do: 'start',
    name: 'a',
    level: 'lww',
    runs: 1,
    isAsync: false,
    fails: false,
  } as const;
  const [starter, run] = [
    { 'started/a': 1, 'mark/a': 5 },
    { 'started/a/0': 1, 'mark/a/0': 5 },
  ];
  const judged = [
    {},
    { ...starter, ...run },
    starter,
    run,
    { ...starter, ...run, 'started/a/0': 2 },
    { ...starter, ...run, 'mark/a/0': 4 },
  ];
  expect(judged.map((values) => sentencesOf(step, values))).toEqual([
    [],
    [],
    ['a/0 has run 0 times, for 1 commits of a'],
    ['a/0 has run 1 times, for 0 commits of a'],
    ['a/0 has run 2 times, for 1 commits of a'],
    ['a/0 has read 4, although a has written 5'],
  ]);
});

test('[SVC7] a change that is lost or doubled is found', () => {
  const step = { do: 'touch', name: 'k', version: 1 } as const;
  const right = { 'watched/k': 1, 'runs/k': 1, 'copy/k': 1 };
  const judged = [right, { 'watched/k': 1 }, { ...right, 'runs/k': 2 }];
  expect(judged.map((values) => sentencesOf(step, values))).toEqual([
    [],
    ['k is 1, but the last run of its trigger has read null'],
    ['k has had 2 runs for 1 changes'],
  ]);
});
