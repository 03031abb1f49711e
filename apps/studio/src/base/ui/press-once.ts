/**
 * Makes a double click act once. A local server answers before the second click, which may then meet another
 * button in the same place, such as *Undo*. So the rest of that click sequence is ignored by all buttons.
 */
const DOUBLE_TAP_MS = 400;

let sequence: AbortController | undefined;

function endSequence(): void {
  sequence?.abort();
  sequence = undefined;
}

/** Runs a button's handler. Only one that returns a promise begins such a sequence. */
export function pressOnce(handler: () => unknown): unknown {
  if (sequence !== undefined) return undefined;
  const work = handler();
  if (!(work instanceof Promise)) return work;
  sequence = new AbortController();
  const untilMs = performance.now() + DOUBLE_TAP_MS;
  const options = { capture: true, signal: sequence.signal };
  addEventListener('keydown', endSequence, options);
  addEventListener('mousedown', ({ detail }) => detail <= 1 && endSequence(), options);
  // Assistive technology clicks without a mouse button, and not every browser counts the taps of a finger.
  addEventListener('click', ({ detail }) => detail <= 1 && endSequence(), options);
  addEventListener('touchstart', ({ timeStamp }) => timeStamp > untilMs && endSequence(), options);
  return work;
}
