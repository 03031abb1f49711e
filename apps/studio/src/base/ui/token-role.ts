/** The role of the named token that this browser has signed in with, by which buttons disable themselves. */
import { hasTokenRole, type TokenRole } from '@stormglass/contract';
import { createContext, use } from 'react';

export const TokenRoleContext = createContext<TokenRole | undefined>(undefined);

/** The props that disable a button with the reason, if the token lacks the role. */
export function useRoleProps(needs: TokenRole | 'owner' | undefined) {
  const role = use(TokenRoleContext);
  if (role === undefined || needs === undefined || hasTokenRole(role, needs)) return undefined;
  const what = needs === 'owner' ? "the owner's token" : `the role ${needs}`;
  // A disabled button opens no tooltip, and React Aria passes no `title` on.
  const ref = (button: HTMLButtonElement | null): void =>
    button?.setAttribute('title', `This needs ${what}. Your token has the role ${role}.`);
  return { isDisabled: true, ref };
}
