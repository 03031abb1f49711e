/**
 * Finds out whether a backend accepts this browser.
 */
import { type ApiResult, getPerson } from '@stormglass/client';
import type { PersonDetail } from '@stormglass/contract';
import type { AuthState, Backend } from './backend.ts';

const TIMEOUT_MS = 5_000;

/** While the server is unreachable, the last known rights stay. */
async function loadSpace(backend: Backend, person: PersonDetail): Promise<Partial<AuthState>> {
  const name = backend.space ?? person.space;
  if (name === 'main' && person.space === name)
    return { space: undefined, spaceProblem: undefined };
  return import('./space-access.ts').then(
    ({ accessTo }) => accessTo(backend, name, AbortSignal.timeout(TIMEOUT_MS)),
    () => ({}),
  );
}

/** Updates `backend.auth`. A refusal is not handled here: the backend signs out on any `unauthorized`. */
export async function refreshAuth(backend: Backend): Promise<ApiResult<unknown>> {
  const { auth } = backend;
  const response = await getPerson(backend, { signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (response.ok)
    auth.setState({
      status: 'signed-in',
      person: response.value,
      ...(await loadSpace(backend, response.value)),
    });
  else if (auth.getState().status === 'unknown') auth.setState({ status: 'signed-in' });
  return response;
}
