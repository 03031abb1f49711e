/**
 * Serialises the entries into isolates on this thread. A role may react to a request from user code by
 * starting another call, which would run on the first call's stack and time limit. Such actions are
 * queued until the current entry has ended.
 */

/**
 * Queued actions wait for the next turn after this time. Otherwise a chain of calls would keep the worker
 * from its messages, and V8 from collecting the large values that the chain has passed on.
 */
const TURN_MS = 50;

export function createEntryGate(): { readonly run: (action: () => void) => void } {
  const waiting: (() => void)[] = [];
  let isRunning = false;

  function drain(): void {
    isRunning = true;
    const untilMs = performance.now() + TURN_MS;
    try {
      do waiting.shift()?.();
      while (waiting.length > 0 && performance.now() < untilMs);
    } finally {
      isRunning = false;
      // The remaining actions also run if one threw.
      if (waiting.length > 0) setImmediate(drain);
    }
  }

  return {
    run: (action) => {
      waiting.push(action);
      if (!isRunning) drain();
    },
  };
}
