import { expect, test } from 'vitest';
import { mergeExplanationOf, twoRunsNoteOf } from './two-runs-text.ts';

const done = (attempts: number) => ({
  status: 'succeeded',
  attempts,
  marks: { 'lost-update': [] },
});

test.each([
  [[done(1), done(1)], 'Both runs are done, and no update was lost this time.'],
  [
    [done(1), done(2)],
    'No update was lost: one of the two runs started again. The canvas shows that run.',
  ],
  [
    [done(3), done(2)],
    'No update was lost. Both runs started again, and the canvas shows one of them.',
  ],
  [
    [done(1), { ...done(1), status: 'cancelled' }],
    'Two runs started, but at least one did not succeed.',
  ],
])('the note says how the two runs ended: %j', (runs, note) => {
  expect(twoRunsNoteOf(runs)).toBe(note);
});

test.each([
  [true, [false, false], 'Each run saw 2, without the other’s addition. Neither started again.'],
  // A run also restarts for reasons that have nothing to do with the other run, such as a busy worker.
  [true, [false, true], 'Each run saw 2, without the other’s addition.'],
  [false, [false, true], 'One of the runs started again, and then saw the other’s contribution.'],
  [false, [true, false], 'One of the runs already saw the other’s contribution.'],
  [false, [false, false], 'One of the runs already saw the other’s contribution.'],
])(
  'a restart does not imply that a run saw the other: concurrent %j, restarts %j',
  (isConcurrent, restarts, text) => {
    const runs = restarts.map((hasRestarted) => ({ hasRestarted, saw: { preview: '2' } }));
    expect(mergeExplanationOf({ lattice: 'counter', isConcurrent, runs })).toBe(text);
  },
);
