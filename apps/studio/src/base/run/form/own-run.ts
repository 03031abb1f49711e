/** The run that this tab started last. It is shown in the editor even if there are unsaved changes. */
import type { InvocationId } from '@stormglass/core';
import { tabStorage } from '../../storage/safe-storage.ts';

const STORAGE_KEY = 'stormglass.own-run';

export function rememberOwnRun(invocation: InvocationId): void {
  tabStorage.setItem(STORAGE_KEY, invocation);
}

export const ownRun = (): InvocationId | undefined => tabStorage.getItem(STORAGE_KEY) ?? undefined;
