/**
 * Decides whether a stopping controller may hand over before its machine leaves
 * (docs/internals/machines.md#handing-over).
 */
import type { Machines } from '../ports/machines.ts';

/** Whether another machine could begin a term immediately. */
export const hasSuccessor = (machines: Pick<Machines, 'self' | 'view'>): boolean =>
  machines
    .view()
    .machines.some(
      ({ id, state, isStarting }) => id !== machines.self && state === 'ready' && !isStarting,
    );
