/** The open lesson and its view, kept in step with the address together with the place. */
import type { LeadPlace } from '@stormglass/contract';
import { createStore, useStore } from 'zustand';
import { withBase, withoutBase } from '../../../base/address/base-path.ts';
import { isConsistencyLevel } from '../../../base/text/levels.ts';
import { isPacked, packedLecture } from '../page-parts.ts';
import { shippedLessons } from './library.ts';
import { goTo, type Place, placeStore } from './place-store.ts';

export interface Route {
  /** Absent for the list of lessons. */
  readonly id?: string | undefined;
  readonly view?: 'paper' | 'present' | undefined;
  /** In place of the list: the page on which the class buys. Its view `present` is the wall. */
  readonly isBuying?: boolean | undefined;
  /** Makes `id` that of a lecture. It counts from 1, and the place is the one within the item. */
  readonly item?: number | undefined;
  /** A solution that came in the link. */
  readonly solution?: string | undefined;
}

export const routeStore = createStore<Route>(() => ({}));

export const useRoute = (): Route => useStore(routeStore);

const countOf = (value: unknown): number | undefined =>
  /^\d{1,6}$/u.test(String(value)) ? Number(value) : undefined;

/** Reads the place from a query or a lead, and leaves out the fields that make no sense. */
export function placeOf(fields: Record<string, string> | NonNullable<LeadPlace['lesson']>): Place {
  const { step, event, level, against, show, why } = fields;
  return {
    // A lecture's item without a step begins at its first one, whichever that is.
    step: 'item' in fields ? (countOf(step) ?? 0) : Math.max(countOf(step) ?? 1, 1),
    event: countOf(event),
    level: isConsistencyLevel(level) ? level : undefined,
    against: isConsistencyLevel(against) ? against : undefined,
    show,
    why: why === '1' || why === true ? true : why === '0' || why === false ? false : undefined,
  };
}

export function addressOf(
  { id, view, isBuying, item, solution }: Route,
  { step, event, level, against, why }: Place,
): string {
  if (isBuying === true) return withBase(`/learn?buy=1${view === 'present' ? '&present=1' : ''}`);
  if (id === undefined) return withBase('/learn');
  if (view === 'paper') return isPacked ? '?paper=1' : withBase(`/learn/${id}/paper`);
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries({
    item,
    step,
    event,
    level,
    against,
    why: why === undefined ? why : Number(why),
  })) {
    if (value !== undefined) query.set(name, String(value));
  }
  if (view === 'present') query.set('present', '1');
  const hash = solution === undefined ? '' : `#solution=${encodeURIComponent(solution)}`;
  return `${isPacked ? '' : withBase(`/learn/${id}`)}?${query.toString()}${hash}`;
}

function readAddress(): void {
  const query = Object.fromEntries(new URLSearchParams(location.search));
  const [, id, part] = withoutBase(location.pathname).split('/').filter(Boolean);
  const isPaper = isPacked ? query['paper'] === '1' : part === 'paper';
  routeStore.setState({
    id: isPacked ? (packedLecture ?? shippedLessons[0])?.id : id,
    item: countOf(query['item']) ?? (packedLecture && 1),
    view: isPaper ? 'paper' : query['present'] === '1' ? 'present' : undefined,
    isBuying: !isPacked && id === undefined && query['buy'] === '1' ? true : undefined,
    solution: new URLSearchParams(location.hash.slice(1)).get('solution') ?? undefined,
  });
  goTo(placeOf(query));
}

function writeAddress(method: 'pushState' | 'replaceState'): void {
  try {
    history[method](null, '', addressOf(routeStore.getState(), placeStore.getState()));
  } catch {
    // Safari refuses more than 100 changes in 10 s, and some browsers any change of a file's address.
  }
}

/** Another lesson or the hand-out is a new entry in the browser's history. Another step is not. */
export function navigate(route: Route, place = placeStore.getState()): void {
  const before = routeStore.getState();
  routeStore.setState(route, true);
  if (route.id !== before.id || route.isBuying !== before.isBuying || route.view === 'paper')
    writeAddress('pushState');
  goTo({ ...place });
}

export function startRouting(): void {
  readAddress();
  addEventListener('popstate', readAddress);
  placeStore.subscribe(() => writeAddress('replaceState'));
}
