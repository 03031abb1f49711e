/** The spaces that the person may open, in order, and this page's among them. */
import { listSpaces } from '@stormglass/client';
import { useBackend } from '../backend/backend.ts';
import { useRequest } from '../backend/queries.ts';
import { useAuth } from '../backend/use-rights.ts';
import { inOrder } from './space-texts.ts';

export function useSpaces() {
  const backend = useBackend();
  const person = useAuth((auth) => auth.person);
  const { value = [], problem } = useRequest(['spaces'], () => listSpaces(backend));
  const current = value.find(({ space }) => space === (backend.space ?? person?.space));
  return { person, spaces: inOrder(value, person), current, problem };
}
