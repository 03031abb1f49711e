/** The run that was started last from this tab. It stays under the editor while changes are unsaved. */
import type { InvocationId } from '@stormglass/core';
import { tabStorage } from '../storage/safe-storage.ts';

const STORAGE_KEY = 'stormglass.own-run';

export function rememberOwnRun(invocation: InvocationId): void {
  tabStorage.setItem(STORAGE_KEY, invocation);
}

export const isOwnRun = (invocation: InvocationId): boolean =>
  tabStorage.getItem(STORAGE_KEY) === invocation;
