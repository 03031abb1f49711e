/**
 * When a controller that stops may hand over before its machine leaves
 * (docs/internals/machines.md#handing-over).
 */
import type { Machines } from '../ports/machines.ts';
import { isUpgrading } from './upgrade.ts';

/** Whether another machine could begin a term at once. One of the last release would miss the calls here. */
export const hasSuccessor = (machines: Pick<Machines, 'self' | 'view'>): boolean =>
  !isUpgrading({ machines }) &&
  machines
    .view()
    .machines.some(
      ({ id, state, isStarting }) => id !== machines.self && state === 'ready' && !isStarting,
    );
