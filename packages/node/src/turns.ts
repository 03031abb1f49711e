import { Lane, TurnQueue } from '@stormglass/runtime';

/** The queue through which all long work of this thread yields to the event loop. */
export const turns = TurnQueue.of(globalThis);

/** Runs a step of long work in a later turn, after the steps that were queued before it. */
export const inLaterTurn = new Lane(turns).add;
