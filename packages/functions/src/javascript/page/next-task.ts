/**
 * Waits for the event loop's next task, by which time every pending microtask has run.
 */
type Schedule = (action: () => void) => void;

/** Browsers delay nested timers by 4 ms, but not messages. */
function scheduleByMessage(): Schedule {
  const actions: (() => void)[] = [];
  const { port1, port2 } = new MessageChannel();
  port1.addEventListener('message', () => actions.shift()?.());
  port1.start();
  return (action) => {
    actions.push(action);
    port2.postMessage(0);
  };
}

const schedule: Schedule = typeof setImmediate === 'function' ? setImmediate : scheduleByMessage();

export const nextTask = (): Promise<void> =>
  new Promise((resolve) => {
    schedule(resolve);
  });
