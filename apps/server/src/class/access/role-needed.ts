/**
 * The refusal for a person whose role is too low.
 */
import { type AccessRole, hasRole, type Problem } from '@stormglass/contract';
import { problemFor } from '../../http/problem-document.ts';

const ROLE_NAMES: Readonly<Record<AccessRole, string>> = {
  follow: 'Follow',
  edit: 'Edit',
  present: 'Present',
  owner: 'Owner',
};

/** @param action the subject of the sentence, such as `Changing the class space` */
export const roleNeeded = (
  needs: AccessRole,
  action: string,
  remedy = 'Ask the person who invited you.',
): Problem =>
  problemFor('role-needed', `${action} needs ${ROLE_NAMES[needs]}. ${remedy}`, { needs });

/** Present manages invitations and people below Present; the owner manages all. */
export const mayManage = (caller: { readonly role: AccessRole }, role: AccessRole): boolean =>
  !hasRole({ role }, caller.role);
