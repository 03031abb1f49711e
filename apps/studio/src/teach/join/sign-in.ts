/** The requests of coming in, and the way on from there. */
import type { ApiResult } from '@stormglass/client';
import type { LeadState, PersonDetail, SignInPreview } from '@stormglass/contract';
import { withBase } from '../../base/address/base-path.ts';
import { call } from '../../base/class/api.ts';
import { rememberAside } from '../../base/class/aside-memory.ts';
import { leadAddress } from '../../base/class/lead-address.ts';

export const previewSecret = (secret: string, personalLink = '') =>
  call<SignInPreview>('POST', '/sign-in/preview', {
    secret,
    personalLink: personalLink || undefined,
  });

export async function signIn(
  secret: string,
  name = '',
  personalLink = '',
): Promise<ApiResult<PersonDetail>> {
  const response = await call<PersonDetail>('POST', '/sign-in', {
    secret,
    name: name || undefined,
    personalLink: personalLink || undefined,
  });
  if (!response.ok) return response;
  // This request is refused if the browser dropped the cookie.
  const me = await call<PersonDetail>('GET', '/me');
  return !me.ok && me.problem.status === 401 ? me : response;
}

/** Gives the class its title. A title belongs to an invitation, so this makes one if there is none. */
export async function nameClass(title: string): Promise<void> {
  const invitations = await call<{ id: string }[]>('GET', '/invitations');
  if (!invitations.ok) return;
  if (invitations.value.length === 0) await call('POST', '/invitations', { role: 'follow', title });
  for (const { id } of invitations.value) await call('PATCH', `/invitations/${id}`, { title });
}

/** Replaces this page, and with it the secret in the history, by the presenter's place or the lessons. */
export async function goToPresenter(): Promise<void> {
  const lead = await call<LeadState>('GET', '/lead');
  const at = lead.ok && lead.value.status !== 'over' ? lead.value.at : undefined;
  rememberAside(false);
  location.replace((at && leadAddress(at)) ?? withBase('/learn'));
}
