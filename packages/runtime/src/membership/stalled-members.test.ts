// The trial save of a machine that sees that another machine is stalled.
import { setImmediate as turn } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { StoreRefusal } from '../ports/store.ts';
import { memberIdOf } from './cluster-state.ts';
import { StalledMembers } from './stalled-members.ts';

test('a trial save that a full disk refuses does not count, and is tried again', async () => {
  const other = { id: 'm2', incarnation: 1 };
  const reports = new Map([[memberIdOf(other), { isStalled: true }]]);
  const trySave = vi
    .fn()
    .mockRejectedValueOnce(new StoreRefusal({ type: 'storage-full', detail: 'It is full.' }))
    .mockResolvedValue(undefined);
  const members = new StalledMembers({ monotonicMs: () => 0, stall: () => undefined, trySave });
  members.judge([other], reports);
  await turn();
  expect(members.report()).toEqual({});
  members.judge([other], reports);
  await turn();
  expect(members.report()).toEqual({ canSave: true });
});
