/** The run that was started last from this tab. It stays under the editor while changes are unsaved. */
import type { InvocationId } from '@stormglass/core';

const STORAGE_KEY = 'stormglass.own-run';

export function rememberOwnRun(invocation: InvocationId): void {
  try {
    sessionStorage.setItem(STORAGE_KEY, invocation);
  } catch {
    // Storage is full or forbidden: the run opens like anybody else's.
  }
}

export function isOwnRun(invocation: InvocationId): boolean {
  try {
    return sessionStorage.getItem(STORAGE_KEY) === invocation;
  } catch {
    return false;
  }
}
