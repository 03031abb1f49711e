/**
 * Finds out whether a backend accepts this browser.
 */
import { type ApiResult, getPerson } from '@stormglass/client';
import type { Backend } from './backend.ts';

const TIMEOUT_MS = 5_000;

/** Updates `backend.auth`. A refusal is not handled here: the backend signs out on any `unauthorized`. */
export async function refreshAuth(backend: Backend): Promise<ApiResult<unknown>> {
  const { auth } = backend;
  const response = await getPerson(backend, { signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (response.ok) auth.setState({ status: 'signed-in', person: response.value });
  else if (auth.getState().status === 'unknown') auth.setState({ status: 'signed-in' });
  return response;
}
