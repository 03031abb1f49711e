/**
 * The roles of people. Each role may do everything that the roles before it may.
 */
export const accessRoles = ['follow', 'edit', 'present', 'owner'] as const;
export type AccessRole = (typeof accessRoles)[number];

export const hasRole = (person: { readonly role: AccessRole }, needed: AccessRole): boolean =>
  accessRoles.indexOf(person.role) >= accessRoles.indexOf(needed);

/** The roles of named tokens, in the same kind of order. The owner may do more than all of them. */
export const tokenRoles = ['read', 'operate', 'deploy'] as const;
export type TokenRole = (typeof tokenRoles)[number];

export const hasTokenRole = (role: TokenRole, needed: TokenRole | 'owner'): boolean =>
  needed !== 'owner' && tokenRoles.indexOf(role) >= tokenRoles.indexOf(needed);
