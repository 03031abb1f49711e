/**
 * The refusal for a person whose role is too low.
 */
import {
  type AccessRole,
  hasRole,
  hasTokenRole,
  type PersonDetail,
  type Problem,
  type TokenRole,
} from '@stormglass/contract';
import { problemFor } from '../http/problem-document.ts';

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

/** The refusal for a named token whose role is too low; `undefined` for any other caller. */
export function checkTokenRole(
  { name, tokenRole }: PersonDetail,
  tokenNeeds: TokenRole | 'owner',
  action: string,
): Problem | undefined {
  if (tokenRole === undefined || hasTokenRole(tokenRole, tokenNeeds)) return undefined;
  const what = tokenNeeds === 'owner' ? "the owner's token" : `the role ${tokenNeeds}`;
  const detail = `${action} needs ${what}. The token ${name} has the role ${tokenRole}.`;
  const needs = tokenNeeds === 'owner' ? tokenNeeds : 'edit';
  return problemFor('role-needed', detail, { needs, tokenNeeds });
}

/** Packages come from the network, which an invited person must not make the server ask. */
export const mayInstallPackages = ({ role, tokenRole }: PersonDetail): boolean =>
  role === 'owner' || tokenRole === 'deploy';
