/**
 * File operations that tolerate missing files and missing permissions.
 */
import {
  chmodSync,
  closeSync,
  fsyncSync,
  lchownSync,
  openSync,
  readdirSync,
  statSync,
} from 'node:fs';
import { join } from 'node:path';
import { orUndefined } from '@stormglass/core';

const OWNER_BITS = 0o700;

/** Device and inode, which reveal that a file was replaced; `undefined` if it is missing. */
export function identityOf(path: string): string | undefined {
  const found = orUndefined(() => statSync(path, { bigint: true }));
  return found && `${found.dev} ${found.ino}`;
}

/** 0 where there is no file. */
export const sizeOf = (path: string): number => orUndefined(() => statSync(path).size) ?? 0;

/** Makes a file's content, or a folder's list of names, durable. Some file systems cannot do the latter. */
export function flushToDisk(path: string): void {
  const fd = openSync(path, 'r');
  try {
    fsyncSync(fd);
  } catch (error) {
    if (!statSync(path).isDirectory()) throw error;
  } finally {
    closeSync(fd);
  }
}

/** Gives what root has made to the owner of the data folder, who runs the server. */
export function handOver(path: string, dataDir: string): void {
  if (process.getuid?.() !== 0) return;
  const { uid, gid } = statSync(dataDir);
  lchownSync(path, uid, gid);
}

/** Removes the permissions of group and others, if this user may. */
export function makePrivate(path: string): void {
  orUndefined(() => chmodSync(path, statSync(path).mode & OWNER_BITS));
}

export function makeTreePrivate(path: string): void {
  makePrivate(path);
  for (const entry of orUndefined(() => readdirSync(path, { withFileTypes: true })) ?? []) {
    if (!entry.isSymbolicLink()) makeTreePrivate(join(path, entry.name));
  }
}
