import type { InvocationStatus } from '@stormglass/contract';
import { queryText, type Query } from '../api/query.ts';
import type { Place } from '../app/Places.tsx';

export const versionsAddress = (
  kind: 'dag' | 'function',
  name: string,
  query: Query = {},
): string =>
  `/${kind === 'dag' ? 'd' : 'f'}/${encodeURIComponent(name)}/versions${queryText(query)}`;

/** The versions of what a run ran, for the top bar. */
export function versionsPlace(run: InvocationStatus): Place {
  const name = run.dag ?? run.function ?? '';
  const href = versionsAddress(run.dag === undefined ? 'function' : 'dag', name);
  return {
    title: 'Versions',
    href: run.deleted === true ? undefined : href,
    hint: `${name} has been deleted`,
  };
}
