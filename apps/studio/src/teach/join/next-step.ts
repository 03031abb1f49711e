/** Decides what the join page does with a secret when somebody is signed in already. */
import type { ApiResult } from '@stormglass/client';
import { accessRoles, hasRole, type PersonDetail, type SignInPreview } from '@stormglass/contract';

/** `renew`: sign in without asking, since only the end moves. `ask`: show the form, with any refusal. */
export function nextStep(
  me: PersonDetail,
  preview: ApiResult<SignInPreview> | undefined,
): 'go-on' | 'renew' | 'ask' {
  if (preview === undefined || me.space === 'main') return 'go-on';
  if (!preview.ok) {
    // An old link from the browser's history has ended, and would have given nothing.
    const offered = accessRoles.find((role) => role === preview.problem['role']);
    return offered !== undefined && hasRole(me, offered) ? 'go-on' : 'ask';
  }
  const { role, isSignedIn, isPersonal } = preview.value;
  if (isSignedIn === true) return 'go-on';
  return role === me.role && isPersonal !== true ? 'renew' : 'ask';
}
