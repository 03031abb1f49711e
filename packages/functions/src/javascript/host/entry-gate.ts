/**
 * Serialises the entries into isolates on this thread. A role may react to a request from user code by
 * starting another call, which would run on the first call's stack and time limit. Such actions are
 * queued until the current entry has ended.
 */
export interface EntryGate {
  readonly run: (action: () => void) => void;
}

export function createEntryGate(): EntryGate {
  const waiting: (() => void)[] = [];
  let isRunning = false;

  function drain(): void {
    isRunning = true;
    try {
      for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) next();
    } finally {
      isRunning = false;
      // If an action threw, the remaining ones still run in the next turn.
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
