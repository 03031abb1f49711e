/**
 * Waits for the event loop's next task, by which time every pending microtask has run.
 */
type Schedule = (action: () => void) => void;

/**
 * Browsers delay nested timers by 4 ms, but not messages. The message goes there and back, because
 * unhandled rejections are reported in a task that is queued behind its first leg.
 */
function scheduleByMessage(): Schedule {
  const actions: (() => void)[] = [];
  const { port1, port2 } = new MessageChannel();
  port1.addEventListener('message', () => actions.shift()?.());
  port2.addEventListener('message', () => port2.postMessage(0));
  port1.start();
  port2.start();
  return (action) => {
    actions.push(action);
    port1.postMessage(0);
  };
}

const schedule: Schedule = typeof setImmediate === 'function' ? setImmediate : scheduleByMessage();

export const nextTask = (): Promise<void> =>
  new Promise((resolve) => {
    schedule(resolve);
  });
