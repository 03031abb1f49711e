/**
 * Questions to a file system on which anything may have happened.
 */
import { chmodSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

const OWNER_BITS = 0o700;

/** For what is of use where it works, and no loss where it does not. */
export function orUndefined<T>(attempt: () => T): T | undefined {
  try {
    return attempt();
  } catch {
    return undefined;
  }
}

/** Tells a file from another one that has taken its name; `undefined` where there is none. */
export function identityOf(path: string): string | undefined {
  const found = orUndefined(() => statSync(path, { bigint: true }));
  return found && `${found.dev} ${found.ino}`;
}

/** 0 where there is no file. */
export const sizeOf = (path: string): number => orUndefined(() => statSync(path).size) ?? 0;

/** Takes all rights from everybody but the owner, where this user may do that. */
export function makePrivate(path: string): void {
  orUndefined(() => chmodSync(path, statSync(path).mode & OWNER_BITS));
}

export function makeTreePrivate(path: string): void {
  makePrivate(path);
  for (const entry of orUndefined(() => readdirSync(path, { withFileTypes: true })) ?? []) {
    if (!entry.isSymbolicLink()) makeTreePrivate(join(path, entry.name));
  }
}
