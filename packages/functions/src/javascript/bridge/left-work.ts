/**
 * Knows what a call has begun since its function returned
 * (docs/guides/functions.md#work-that-is-not-awaited).
 *
 * The bridge hears of a return one microtask late, when other code may already have continued. So whether
 * something came after the return is also decided one microtask late, which keeps the true order.
 */

/** The flags that describe the work of a call whose function has returned. */
export const LEFT = {
  /** A request, or a wait that the call still waits for. */
  work: 1,
  /** A timer, `sleep` or `recv` that the end of the call would drop. */
  wait: 2,
  /** The call has written since the return. */
  write: 4,
} as const;

/** Which timers and waits count as work: `late` ones began after the return. */
export type AwaitedWaits = 'all' | 'late' | 'none';

export interface Wait {
  isLate?: boolean;
}

export const flagOfWait = ({ isLate }: Wait, awaited: AwaitedWaits): number =>
  awaited === 'all' || (awaited === 'late' && isLate === true) ? LEFT.work : LEFT.wait;

/** By the slot of a call whose function has returned, whether it has written since. */
const returned = { __proto__: null } as unknown as Record<number, boolean | undefined>;

/** The microtasks of this module that have yet to run. */
let undecided = 0;

async function inOrder(action: () => void): Promise<void> {
  undecided += 1;
  // oxlint-disable-next-line typescript/await-thenable -- user code can change `Promise`
  await undefined;
  undecided -= 1;
  action();
}

export function noteWait(slot: number, wait: Wait): void {
  void inOrder(() => (wait.isLate = returned[slot] !== undefined));
}

export function noteWrite(slot: number): void {
  void inOrder(() => {
    if (returned[slot] !== undefined) returned[slot] = true;
  });
}

/** Call in the reaction to the function's promise. */
export function noteReturn(slot: number): void {
  returned[slot] ??= false;
}

export function noteSynchronousReturn(slot: number): void {
  if (undecided === 0) noteReturn(slot);
  else void inOrder(() => noteReturn(slot));
}

export const flagOfWrites = (slot: number): number => (returned[slot] === true ? LEFT.write : 0);

export function forgetCall(slot: number): void {
  delete returned[slot];
}
