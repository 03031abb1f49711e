import { expect, test } from 'vitest';
import type { HistoryEntry } from '../history/history.ts';
import type { CheckpointsStep } from '../schedule/checkpoints-step.ts';
import { checkCheckpoints } from './check-checkpoints.ts';

const step: CheckpointsStep = {
  ...{ do: 'checkpoints', name: 's', level: 'lww', startedBy: 'request' },
  nodes: [false, true].map((writes) => ({ writes, workMs: 1, waitMs: 60 })),
};

function alarmsOf({ shown = [10], written = 20, ends = 1, status = 'succeeded' }) {
  const look = { kind: 'looked-up', atUs: 0, name: 's', run: 'r' } as const;
  const values = new Map([
    ['~/s/1', `${written}`],
    ['~/s/ends', `${ends}`],
    ['~/s/trail', '{"timesUs":[10,20]}'],
  ]);
  const history: HistoryEntry[] = [
    { ...look, status: 'suspended', waits: [['w0', { timesUs: shown }, 0]], isLast: false },
    { ...look, status, isLast: true },
    { kind: 'effects', atUs: 0, healedAtMs: 0, values },
  ];
  return checkCheckpoints(history, { clients: [[step]] }).map(({ sentence }) => sentence);
}

test('[SVC23] a run continues from the checkpoint that was shown, and from the try that has written', () => {
  expect(alarmsOf({})).toEqual([]);
  expect(alarmsOf({ shown: [9] })).toEqual([expect.stringContaining('continued with another')]);
  expect(alarmsOf({ written: 19 })).toEqual([expect.stringContaining('has not taken effect')]);
});

test('[SVC23] a run that nobody cancels succeeds once', () => {
  for (const wrong of [{ ends: 2 }, { ends: 0 }, { status: 'cancelled', ends: 0 }])
    expect(alarmsOf(wrong)).toEqual([expect.stringContaining('its last node has taken effect')]);
});
