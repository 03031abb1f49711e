/** Keeps `present=1` in the address across navigation, except to the start screen. */
import type { AroundNavHandler } from 'wouter';
import { withoutSpace } from './space-address.ts';

export const keepPresenting: AroundNavHandler = (navigate, to, options) => {
  const target = new URL(to, location.href);
  const isPresenting = new URLSearchParams(location.search).get('present') === '1';
  if (
    isPresenting &&
    target.pathname !== location.pathname &&
    withoutSpace(target.pathname) !== '/'
  ) {
    target.searchParams.set('present', '1');
  }
  navigate(target.pathname + target.search + target.hash, options);
};
