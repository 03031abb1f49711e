/**
 * Marks the page as `aria-busy` while it waits for something that will change it: code, an answer or a layout.
 * Polls do not count. A search, which may take minutes, marks only the region of its results.
 */
import { useLayoutEffect } from 'react';

const unfinished = new Set<object>();

function show(): void {
  // The stores also run without a page.
  if (typeof document === 'undefined') return;
  document.getElementById('root')?.setAttribute('aria-busy', String(unfinished.size > 0));
}

/** Returns the function that ends the work, which may be called more than once. */
export function beginWork(): () => void {
  const work = {};
  unfinished.add(work);
  show();
  return () => {
    if (unfinished.delete(work)) show();
  };
}

export const whileBusy = <T>(work: Promise<T>): Promise<T> => work.finally(beginWork());

export function useBusy(isBusy: boolean): void {
  useLayoutEffect(() => (isBusy ? beginWork() : undefined), [isBusy]);
}
