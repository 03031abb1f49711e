/**
 * Runs the roles' promise continuations between two turns of virtual time.
 */

/**
 * The longest promise chain between a turn and the role that awaits it. A smaller number would still be
 * deterministic, but would let the next turn overtake the chain.
 */
const PROMISE_HOPS = 16;
const SETTLED = Promise.resolve();

/** Lets promises that the last turn settled reach whoever waits for them. */
export async function settlePromises(): Promise<void> {
  for (let hop = 0; hop < PROMISE_HOPS; hop += 1) await SETTLED;
}
