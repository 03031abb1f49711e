/** The address of the versions of a DAG or function. */
import { queryText, type Query } from '../api/query.ts';

export const versionsAddress = (
  kind: 'dag' | 'function',
  name: string,
  query: Query = {},
): string =>
  `/${kind === 'dag' ? 'd' : 'f'}/${encodeURIComponent(name)}/versions${queryText(query)}`;
