/** Takes this tab to wherever the presenter goes. */
import type { LeadPlace } from '@stormglass/contract';
import { useEffect, useRef } from 'react';
import { isWithPresenter, useClass } from './class-store.ts';
import { leadAddress } from './lead-address.ts';

/**
 * Calls `show` with each place while this tab is with the presenter. If `show` returns false, the place
 * belongs to another page, which then replaces this one.
 */
export function useFollowing(show: (at: LeadPlace) => boolean): void {
  const at = useClass((state) => (isWithPresenter(state) ? state.lead?.at : undefined));
  const latest = useRef(show);
  const loadingPath = useRef<string>(undefined);
  useEffect(() => {
    latest.current = show;
  });
  useEffect(() => {
    if (at === undefined || latest.current(at)) return;
    const address = leadAddress(at);
    const path = address?.split(/[?#]/u)[0];
    // Starting again at each of the presenter's steps would keep a slow page from ever loading.
    if (address === undefined || path === loadingPath.current || path === location.pathname) return;
    loadingPath.current = path;
    location.replace(address);
  }, [at]);
}
