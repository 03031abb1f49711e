import { expect, test } from 'vitest';
import { FAULT_FREE_SCENARIO, type ClientStep } from '../schedule/scenario.ts';
import { checkNotes, violationsOfNotes } from './check-notes.ts';

const sentencesOf = (step: ClientStep, values: Record<string, number>): string[] =>
  violationsOfNotes(
    { ...FAULT_FREE_SCENARIO, clients: [[step]] },
    new Map(Object.entries(values).map(([key, value]) => [`~/${key}`, `${value}`])),
  ).map(({ sentence }) => sentence);

test.each([
  ['resume', { mark: '7', resumes: '1', read: '7' }, 'suspended', 0],
  ['resume', { mark: '7', resumes: '2', read: '7' }, 'suspended', 1],
  ['resume', { mark: '7', resumes: '1', read: 'null' }, 'suspended', 1],
  ['resume', { mark: '7' }, 'suspended', 1],
  ['resume', { resumes: '1' }, 'suspended', 1],
  ['cancel', { mark: '7' }, 'cancelled', 0],
  ['cancel', { mark: '7' }, 'suspended', 1],
  ['cancel', {}, 'cancelled', 1],
])('[SIG1] a %s with %j and a %s run breaks %d rules', (how, keys, status, count) => {
  const values = new Map(Object.entries(keys).map(([key, value]) => [`~/${key}/s`, value]));
  const history = [
    { kind: 'looked-up', name: 's', status },
    { kind: 'effects', values },
  ];
  const clients = [[{ do: 'signal', name: 's', how, fails: false }]];
  expect(checkNotes(history, { clients })).toHaveLength(count);
});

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

test('[SVC12] the runs of a key take turns, know who has changed it, and end their chain', () => {
  const judge = ({ spans = [[1, 2, 'i']], runs = 1, touches = 1, manner, holders = 1 }) => {
    const touch = { do: 'touch', name: 't/k', version: 1, by: 'call' };
    const answer = { kind: 'requested', name: 't/k', outcome: 'ok', run: 'i', holders };
    const values = Object.entries({ watched: 1, copy: 1, runs, spans }).map(
      ([key, value]) => [`~/${key}/t/k`, JSON.stringify(value)] as const,
    );
    const history = [
      ...Array.from({ length: touches }, () => answer),
      { kind: 'service-call', name: 't', run: 'n', changed: '~/watched/t/k' },
      { kind: 'effects', values: new Map(values) },
    ];
    const clients = [
      [{ do: 'watch', name: 't', manner }, ...Array.from({ length: touches }, () => touch)],
    ];
    return checkNotes(history, { ...FAULT_FREE_SCENARIO, clients }).map(({ sentence }) => sentence);
  };
  const two = (secondUs) => ({
    touches: 2,
    spans: [
      [1, 5, 'i'],
      [secondUs, 9, 'i'],
    ],
  });
  expect([judge({}), judge(two(5)), judge({ manner: 'echoes', runs: 16 })]).toEqual([[], [], []]);
  expect(
    [
      two(4),
      { spans: [[1, 2, null]] },
      { manner: 'echoes', runs: 17 },
      { manner: 'off' },
      { holders: 2 },
    ].flatMap(judge),
  ).toEqual([
    't/k has had two runs at a time',
    't/k was changed by i, but its run was notified of null',
    't/k has had a chain of 17 runs',
    't/k has had 1 runs, although its trigger is off',
    '~/watched/t/k has 2 holders, although it is watched',
  ]);
});

test.each([
  ['ok', ['t/k was changed, and has had no run']],
  ['unanswered', []],
])('[SVC7] a trigger with "on" has no run for a put that is %s, and a delete', (outcome, found) => {
  const touches = [1, null].map((version) => ({ do: 'touch', name: 't/k', version }));
  const history = [
    { kind: 'requested', name: 't/k', version: 1, outcome },
    { kind: 'requested', name: 't/k', version: null, outcome: 'ok' },
    { kind: 'effects', values: new Map() },
  ];
  const clients = [[{ do: 'watch', name: 't', manner: 'each' }, ...touches]];
  const violations = checkNotes(history, { ...FAULT_FREE_SCENARIO, clients });
  expect(violations.map(({ sentence }) => sentence)).toEqual(found);
});

test.each([
  ['has finished', {}, 'repeatable-read', ['t/k was changed, and has had no run']],
  ['is only accepted', { isAccepted: true }, 'repeatable-read', []],
  ['is unanswered', { outcome: 'unanswered' }, 'repeatable-read', []],
  ['is unanswered', { outcome: 'unanswered' }, undefined, ['t/k was changed, and has had no run']],
  ['is only accepted', { isAccepted: true }, 'causal', ['t/k was changed, and has had no run']],
])(
  '[SIM40] a put that has no run, after a delete that %s (%j, at %s)',
  (_, ofDelete, level, found) => {
    const touches = [null, 1].map((version) => ({ do: 'touch', name: 't/k', version, level }));
    const history = [
      { kind: 'requested', name: 't/k', version: null, outcome: 'ok', ...ofDelete },
      { kind: 'requested', name: 't/k', version: 1, outcome: 'ok' },
      { kind: 'effects', values: new Map() },
    ];
    const clients = [[{ do: 'watch', name: 't', manner: 'each' }, ...touches]];
    const violations = checkNotes(history, { ...FAULT_FREE_SCENARIO, clients });
    expect(violations.map(({ sentence }) => sentence)).toEqual(found);
  },
);

test('[SVC14] a note is removed only when its run has a record', () => {
  const saved = { kind: 'controller-saved', keys: ['accepted/n'] };
  const removed = { kind: 'note-removed', run: 'n' };
  const judge = (...entries) =>
    checkNotes([...entries, { kind: 'effects', values: new Map() }], FAULT_FREE_SCENARIO).map(
      ({ kind }) => kind,
    );
  expect([judge(saved, removed), judge(removed, saved)]).toEqual([[], ['early-removal']]);
});
