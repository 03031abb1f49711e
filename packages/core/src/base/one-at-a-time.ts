/**
 * A lock for asynchronous work.
 */

/** Runs a task once all earlier ones have settled. A failed task rejects only its own promise. */
export type InTurn = <Value>(task: () => Value | PromiseLike<Value>) => Promise<Value>;

/** Makes a lock. A task that waits for a later task of the same lock never ends. */
export function oneAtATime(): InTurn {
  let last: Promise<unknown> = Promise.resolve();
  return (task) => {
    const done = last.then(() => task());
    last = done.catch(() => undefined);
    return done;
  };
}
