/** Leaving the presenter and coming back. It needs no link to the class, so every page can have it. */
import { rememberAside } from './aside-memory.ts';
import { classStore, hasPresenter } from './class-store.ts';

const { getState, setState } = classStore;

export function setAside(isAside: boolean): void {
  rememberAside(isAside);
  setState({ isAside, lateStep: undefined });
}

/**
 * Call when the reader steps, selects or opens something. Without a presenter or a connection there is
 * nobody to leave, so the next place that arrives gathers the class.
 */
export function goAside(): void {
  if (hasPresenter(getState()) && getState().status === 'connected') setAside(true);
}

export const goBack = (): void => setAside(false);
