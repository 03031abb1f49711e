/** How many runs the list shows, and how many match. Pure. */
import type { RunTotal } from '@stormglass/contract';
import { countText } from '../../base/text/format-amount.ts';

/** @param older the matching runs below those shown; `undefined` until they are counted */
export function totalText(shown: number, older: RunTotal | undefined): string {
  if (older === undefined) return `The newest ${countText(shown, 'run')}`;
  const all = countText(shown + older.runs, 'run');
  if (older.runs === 0) return older.exact ? all : `At least ${all}`;
  return `The newest ${shown.toLocaleString('en')} of ${older.exact ? '' : 'at least '}${all}`;
}
