/**
 * The roles of people. Each role may do everything that the roles before it may.
 */
export const accessRoles = ['follow', 'edit', 'present', 'owner'] as const;
export type AccessRole = (typeof accessRoles)[number];

export const hasRole = (person: { readonly role: AccessRole }, needed: AccessRole): boolean =>
  accessRoles.indexOf(person.role) >= accessRoles.indexOf(needed);
