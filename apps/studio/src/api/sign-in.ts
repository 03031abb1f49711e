/**
 * `/api/v1/sign-in` and `/api/v1/me`.
 */
import { personDetail } from '@stormglass/contract';
import { nothing } from './nothing.ts';
import { personStore } from './person-store.ts';
import { request, type Answer } from './request.ts';

const ASK_TIMEOUT_MS = 5_000;

export async function refreshPerson(): Promise<Answer<unknown>> {
  const signal = AbortSignal.timeout(ASK_TIMEOUT_MS);
  const answer = await request('GET', '/me', { schema: personDetail, signal });
  if (answer.ok) personStore.setState({ status: 'admitted', person: answer.value });
  else if (personStore.getState().status === 'unknown')
    personStore.setState({ status: 'admitted' });
  return answer;
}

/** Problem `unauthorized` when the secret was right and the browser dropped the cookie. */
export async function signIn(secret: string): Promise<Answer<unknown>> {
  const answer = await request('POST', '/sign-in', { schema: nothing, body: { secret } });
  return answer.ok ? refreshPerson() : answer;
}

export async function signOut(): Promise<Answer<unknown>> {
  const answer = await request('DELETE', '/me', { schema: nothing });
  if (answer.ok) personStore.setState({ status: 'stranger' });
  return answer;
}
