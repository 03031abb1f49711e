/**
 * Runs the steps of long work, such as the parts of a large commit, between the requests of others.
 *
 * Node runs all due timers before it reads a socket again, so a request would wait for one step of every
 * piece of long work. Here they share one time slice per iteration of the event loop, first come first
 * served.
 */

/** No further step begins once steps have taken this long in one iteration. */
const SLICE_MS = 2;

/** Oldest first. A timer is set for each step, and runs whichever is the oldest then. */
const waiting = new Set<() => void>();
/** When the first step of this iteration began; `undefined` if none has. */
let sliceBeganMs: number | undefined;

function endSlice(): void {
  sliceBeganMs = undefined;
}

function runOldest(): void {
  const [oldest] = waiting;
  if (oldest === undefined) return;
  if (sliceBeganMs === undefined) {
    sliceBeganMs = performance.now();
    setImmediate(endSlice);
  } else if (performance.now() - sliceBeganMs >= SLICE_MS) {
    setTimeout(runOldest);
    return;
  }
  waiting.delete(oldest);
  oldest();
}

/** Runs `step` in a turn of its own, after the steps that were queued before it. */
export function inLaterTurn(step: () => void): void {
  // The same function may be queued twice.
  waiting.add(() => step());
  setTimeout(runOldest);
}
