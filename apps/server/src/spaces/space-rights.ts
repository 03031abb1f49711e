/**
 * Decides who may do what in a space (docs/operating/spaces.md).
 */
import { hasRole, type PersonDetail, type Problem } from '@stormglass/contract';
import type { SpaceRecord } from '@stormglass/control';
import { checkTokenRole, roleNeeded } from '../access/role-needed.ts';

/** `change` includes running. `manage` sets the title and the people, or deletes the space. */
export type SpaceAction = 'read' | 'change' | 'manage';

/** The least that a named token needs in `main`. A route may need more. */
const TOKEN_NEEDS = { read: 'read', change: 'operate', manage: 'owner' } as const;

export function refusalOf(
  caller: PersonDetail,
  { name, kind, holder, people }: SpaceRecord,
  action: SpaceAction,
): Problem | undefined {
  if (caller.role === 'owner') return undefined;
  if (caller.tokenRole !== undefined)
    return kind === 'main'
      ? checkTokenRole(caller, TOKEN_NEEDS[action], 'This request')
      : checkTokenRole(caller, 'owner', `Opening the space ${name}`);
  if (kind === 'class') {
    return action === 'read' || hasRole(caller, 'present')
      ? undefined
      : roleNeeded('present', 'Changing the class space', 'Take a copy to your own space.');
  }
  const isHolder = holder === caller.person;
  if (!isHolder && !people.includes(caller.person)) {
    const remedy = kind === 'main' ? 'Use the class space.' : 'Ask its people to add you.';
    return roleNeeded('owner', `Opening the space ${name}`, remedy);
  }
  if (action === 'read') return undefined;
  if (!hasRole(caller, 'edit')) return roleNeeded('edit', 'Changing this space');
  return action === 'change' || isHolder
    ? undefined
    : roleNeeded('owner', "Managing another person's space", 'Ask the person who added you.');
}
