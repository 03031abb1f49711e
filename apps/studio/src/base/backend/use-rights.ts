/** Hooks for hiding the controls that the server would refuse. */
import { type AccessRole, hasRole } from '@stormglass/contract';
import { use, useSyncExternalStore } from 'react';
import { type AuthState, BackendContext } from './backend.ts';

const NO_SERVER: AuthState = { status: 'unknown' };
const neverChanges = () => () => undefined;

/** Also works without a backend, as in the static Lab. */
export function useAuth<T>(select: (state: AuthState) => T): T {
  const auth = use(BackendContext)?.auth;
  return useSyncExternalStore(auth?.subscribe ?? neverChanges, () =>
    select(auth?.getState() ?? NO_SERVER),
  );
}

/** Whether the person may change and run things in this page's space. */
export const useMayChange = (): boolean =>
  useAuth(({ space, person }) =>
    person?.tokenRole === undefined
      ? (space?.mayChange ?? person?.role !== 'follow')
      : person.tokenRole === 'deploy',
  );

/** Whether to show a button that `needs` a role. A named token sees it disabled, and a class not at all. */
export function useShowsActions(): boolean {
  const hasToken = useAuth(({ person }) => person?.tokenRole !== undefined);
  return useMayChange() || hasToken;
}

export const useHasRole = (role: AccessRole): boolean =>
  useAuth(({ person }) => person === undefined || hasRole(person, role));
