/**
 * Lets virtual time pass for as long as a client needs it.
 */
import { assert } from '@stormglass/core';
import type { EventQueue } from './event-queue.ts';
import { settlePromises } from './settle-promises.ts';

/**
 * Runs turns until `play` is over; returns how many.
 * @param describeWaits says what is still open, for a run that does not end
 */
export async function drive(
  queue: EventQueue,
  play: Promise<void>,
  turnsMax: number,
  describeWaits = (): string => '',
): Promise<number> {
  const state = { isOver: false };
  const end = (): void => {
    state.isOver = true;
  };
  play.then(end, end);
  let turns = 0;
  await settlePromises();
  while (!state.isOver) {
    assert(turns < turnsMax, () =>
      `The simulation did not end in ${turnsMax} turns. ${describeWaits()}`.trim(),
    );
    assert(queue.runNext(), () =>
      `Nothing is left to happen, and a client still waits. ${describeWaits()}`.trim(),
    );
    turns += 1;
    // Any turn may start a chain of promises, also one that never reaches a store or a client.
    await settlePromises();
    for (let left = queue.extraRounds(); left > 0; left -= 1) await settlePromises();
  }
  await play;
  return turns;
}
