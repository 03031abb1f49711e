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

interface EntryGate {
  /** Runs the action, and before it those that wait from an earlier turn. */
  readonly run: (action: () => void) => void;
  /** Runs the action at once only if none waits, so that no user code runs on the caller's behalf. */
  readonly runBehindOthers: (action: () => void) => void;
}

export function createEntryGate(): EntryGate {
  const waiting: (() => void)[] = [];
  let isRunning = false;
  let nextTurn: NodeJS.Immediate | undefined;

  function drain(): void {
    if (nextTurn !== undefined) clearImmediate(nextTurn);
    isRunning = true;
    const untilMs = performance.now() + TURN_MS;
    try {
      do waiting.shift()?.();
      while (waiting.length > 0 && performance.now() < untilMs);
    } finally {
      isRunning = false;
      // The remaining actions also run if one threw.
      nextTurn = waiting.length > 0 ? setImmediate(drain) : undefined;
    }
  }

  return {
    run: (action) => {
      waiting.push(action);
      if (!isRunning) drain();
    },
    runBehindOthers: (action) => {
      if (waiting.push(action) === 1 && !isRunning) drain();
    },
  };
}
