/**
 * Decides how a call ends whose function has returned, from the work that it has left
 * (docs/guides/functions.md#work-that-is-not-awaited).
 */
import type { FunctionDefinition } from '@stormglass/core';
import type { Outcome } from '@stormglass/runtime';
import { LEFT } from '../bridge/left-work.ts';
import { functionFailure } from './outcomes.ts';

const DROPPED =
  'A timer, cloud.sleep or cloud.recv was still pending when the function returned, so the code ' +
  'that waits for it never runs. Await it, or clear the timer.';

const PARTIAL_WORK =
  'The function returned while work that it had not awaited was writing, and a timer, cloud.sleep ' +
  'or cloud.recv was still pending. Only a part of that work would commit. Await the work, or ' +
  'clear the timer';

/**
 * Returns `undefined` while the call must go on.
 * @param flags of `LEFT`
 */
export function outcomeAfterWork(
  definition: FunctionDefinition,
  returned: Outcome,
  flags: number,
  log: (level: 'warn', text: string) => void,
): Outcome | undefined {
  if ((flags & LEFT.work) !== 0) return undefined;
  if ((flags & LEFT.wait) === 0) return returned;
  if ((flags & LEFT.write) === 0) {
    log('warn', DROPPED);
    return returned;
  }
  const error = { name: 'Error', message: PARTIAL_WORK, stack: '' };
  return { status: 'failed', failure: functionFailure(definition, error) };
}
