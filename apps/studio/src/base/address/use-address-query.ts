/** The query of the address as state. */
// The router's own `useSearch` decodes once too often for text with a percent sign.
import { type Query, queryText } from '@stormglass/client';
import { navigate, useSearch } from 'wouter/use-browser-location';

export type AddressQuery = Readonly<Partial<Record<string, string>>>;

const parseQuery = (search: string): AddressQuery =>
  Object.fromEntries(new URLSearchParams(search));

export const useAddressQuery = (): AddressQuery => parseQuery(useSearch());

/** Merges fields into the query. It replaces the history entry, so that Back does not undo each keystroke. */
export function changeQuery(change: Query): void {
  navigate(
    location.pathname + queryText({ ...parseQuery(location.search), ...change }) + location.hash,
    {
      state: history.state,
      replace: true,
    },
  );
}
